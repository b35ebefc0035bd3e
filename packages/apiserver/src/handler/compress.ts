import { pipeline, Readable } from 'node:stream';
import { promisify } from 'node:util';
import { constants, createGzip, gzip } from 'node:zlib';
import type { ApiRequest, ApiResponse, Headers } from '../request/exchange.ts';

/** Upstream's threshold: smaller responses are not worth compressing. */
const COMPRESS_BYTES_MIN = 128 * 1024;
/** The fastest level, as upstream. */
const level = constants.Z_BEST_SPEED;

const gzipAsync = promisify(gzip);

/** Compresses large lists and objects for clients that accept gzip. Streams are never compressed. */
export function compress(request: ApiRequest, response: ApiResponse): ApiResponse | Promise<ApiResponse> {
  if (response.kind === 'stream' || response.kind === 'upgrade' || response.headers['content-encoding'] !== undefined) {
    return response;
  }
  if (response.kind === 'bytes') {
    if (response.body.length < COMPRESS_BYTES_MIN || !acceptsGzip(request)) {
      return response;
    }
    const headers = withEncoding(response.headers);
    return gzipAsync(response.body, { level }).then((body) => ({ ...response, headers, body }));
  }
  if (!response.compressible || !acceptsGzip(request)) {
    return response;
  }
  // An error of the source destroys the last stream, which aborts the response.
  const compressed = pipeline(
    Readable.from(response.chunks, { objectMode: false }),
    createGzip({ level }),
    () => undefined,
  );
  return { ...response, headers: withEncoding(response.headers), chunks: compressed };
}

/** `Vary` keeps a cache from giving the compressed body to a client that did not ask for it. */
function withEncoding(headers: Headers): Headers {
  const vary = headers['vary'] === undefined ? 'Accept-Encoding' : `${headers['vary']}, Accept-Encoding`;
  return { ...headers, 'content-encoding': 'gzip', vary };
}

/** As upstream, an entry with a weight does not count, so `gzip;q=0` gets none. */
function acceptsGzip(request: ApiRequest): boolean {
  const encodings = request.header('accept-encoding')?.split(',') ?? [];
  return encodings.some((encoding) => encoding.trim() === 'gzip');
}
