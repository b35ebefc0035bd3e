import { constants, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import type { Logger } from '@wherry/daemon';
import { headersByName } from '@wherry/formats';
import type { ApiRequest, ApiResponse, Handle, Peer } from '../request/exchange.ts';
import { type ClientAuthorities, peerOf } from './peer.ts';
import { connectionClosed, type ResponseSender, readWhole } from './streams.ts';

interface Head {
  readonly headers: IncomingHttpHeaders;
  /** Names and values in turn. Node joins a repeated header's values in `headers`. */
  readonly rawHeaders: readonly string[];
}

class Http2Request implements ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly peer: Peer;
  readonly #stream: ServerHttp2Stream;
  readonly #headers: IncomingHttpHeaders;
  readonly #rawHeaders: readonly string[];
  #byName: ReadonlyMap<string, readonly string[]> | undefined;

  constructor(stream: ServerHttp2Stream, { headers, rawHeaders }: Head, authorities: ClientAuthorities) {
    const target = String(headers[':path'] ?? '/');
    const mark = target.indexOf('?');
    this.method = String(headers[':method'] ?? 'GET');
    this.path = mark === -1 ? target : target.slice(0, mark);
    this.query = mark === -1 ? '' : target.slice(mark + 1);
    this.peer = peerOf(stream.session?.socket as Socket, authorities);
    this.#stream = stream;
    this.#headers = headers;
    this.#rawHeaders = rawHeaders;
  }

  header(name: string): string | undefined {
    const value = this.#headers[name];
    return Array.isArray(value) ? value.join(', ') : value;
  }

  headers(name: string): readonly string[] {
    // HTTP/2 may split a cookie header, and RFC 9113 §8.2.3 has the parts joined again.
    if (name === 'cookie' && this.#headers.cookie !== undefined) {
      return [this.#headers.cookie];
    }
    this.#byName ??= headersByName(this.#rawHeaders);
    return this.#byName.get(name) ?? [];
  }

  headerNames(): Iterable<string> {
    return Object.keys(this.#headers);
  }

  readBody(bytesMax: number): Promise<Buffer> {
    return this.#stream.endAfterHeaders ? Promise.resolve(Buffer.alloc(0)) : readWhole(this.#stream, bytesMax);
  }

  bodyStream(): AsyncIterable<Uint8Array> {
    return this.#stream;
  }

  closeConnection(): void {
    this.#stream.session?.close();
  }
}

export function serveHttp2(
  handle: Handle,
  authorities: ClientAuthorities,
  stream: ServerHttp2Stream,
  head: Head,
  sender: ResponseSender,
  logger: Logger,
): void {
  const closed = new AbortController();
  stream.on('error', (error) => logger.debug({ err: error }, 'HTTP/2 stream failed'));
  stream.on('close', () => closed.abort(connectionClosed));
  const request = new Http2Request(stream, head, authorities);
  handle(request, closed.signal)
    .then((response) => respond(stream, request, response, closed.signal, sender))
    .catch((error: unknown) => {
      logger.error({ err: error }, 'cannot send response');
      stream.close(constants.NGHTTP2_INTERNAL_ERROR);
    });
}

function respond(
  stream: ServerHttp2Stream,
  request: ApiRequest,
  response: ApiResponse,
  closed: AbortSignal,
  sender: ResponseSender,
): void {
  if (stream.destroyed || stream.closed) {
    return;
  }
  const headers = response.headers as Record<string, string | string[]>;
  const head = { ...headers, ':status': response.status };
  switch (response.kind) {
    case 'bytes':
      stream.respond({ ...head, 'content-length': String(response.body.length) });
      if (request.method === 'HEAD') {
        stream.end();
      } else {
        sender.sendBytes(response.body, stream);
      }
      return;
    case 'chunks':
      stream.respond(head);
      sender.sendChunks(response, stream);
      return;
    case 'stream':
      stream.respond(head);
      sender.sendStream(response, stream, closed);
      return;
    case 'upgrade':
      // HTTP/2 has no Upgrade; clients use HTTP/1.1 for these.
      stream.respond({ ':status': 400 });
      stream.end();
  }
}
