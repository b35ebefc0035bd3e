// Reads an HTTP/1 response with the tolerance and the error messages of Go's client. Node's parser, even in its lenient mode,
// refuses responses that pass upstream's probes: bytes after the body, a repeated Content-Length, a space before a colon.
import { quote } from '@wherry/api';

export interface ResponseHead {
  readonly status: number;
  readonly location: string | undefined;
  /** How the body ends: after so many bytes, with its last chunk, or with the connection. */
  readonly framing: number | 'chunked' | 'close';
}

/** Total for all lines of one response: status lines, headers and chunk sizes. */
const LINE_BYTES_MAX = 1 << 20;
/** Upstream reads no more of a body. */
const BODY_BYTES_MAX = 10 * 1024;
/** How much of a line an error message quotes. */
const QUOTED_CHARS_MAX = 200;

/** The response breaks the protocol. */
export class MalformedResponse extends Error {
  override readonly name = 'MalformedResponse';
}

function malformed(problem: string, text: string): MalformedResponse {
  return new MalformedResponse(`${problem} ${quote(text.slice(0, QUOTED_CHARS_MAX))}`);
}

export class ResponseReader {
  readonly #chunks: AsyncIterator<Buffer>;
  /** Received and not yet read; one character for each byte. */
  #pending = '';
  #lineBytes = 0;

  constructor(connection: AsyncIterable<Buffer>) {
    this.#chunks = connection[Symbol.asyncIterator]();
  }

  /** The final response; informational ones before it are skipped. */
  async head(): Promise<ResponseHead> {
    if (!(await this.#fill())) {
      throw new Error('EOF');
    }
    for (;;) {
      const status = parseStatusLine(await this.#line());
      const headers = await this.#headers();
      if (status >= 100 && status < 200 && status !== 101) {
        continue;
      }
      return { status, location: headers.get('location')?.[0] || undefined, framing: framingOf(status, headers) };
    }
  }

  /** The first 10 KiB. */
  async body({ framing }: ResponseHead): Promise<string> {
    let bytes: string;
    if (framing === 'chunked') {
      bytes = await this.#chunked();
    } else if (framing === 'close') {
      bytes = await this.#take(BODY_BYTES_MAX, true);
    } else {
      bytes = await this.#take(Math.min(framing, BODY_BYTES_MAX), false);
    }
    return Buffer.from(bytes, 'latin1').toString('utf8');
  }

  async #chunked(): Promise<string> {
    let bytes = '';
    for (;;) {
      const size = /^([\da-f]{1,16})\s*(?:;|$)/i.exec(await this.#line())?.[1];
      if (size === undefined) {
        throw new MalformedResponse('invalid byte in chunk length');
      }
      const length = Number.parseInt(size, 16);
      bytes += await this.#take(Math.min(length, BODY_BYTES_MAX - bytes.length));
      if (length === 0 || bytes.length === BODY_BYTES_MAX) {
        return bytes;
      }
      if ((await this.#line()) !== '') {
        throw new MalformedResponse('malformed chunked encoding');
      }
    }
  }

  async #headers(): Promise<ReadonlyMap<string, readonly string[]>> {
    const headers = new Map<string, string[]>();
    for (let line = await this.#line(); line !== ''; line = await this.#line()) {
      // The continuation of a folded value; none of the headers that matter here is folded.
      if (/^[ \t]/.test(line) && headers.size > 0) {
        continue;
      }
      const colon = line.indexOf(':');
      if (colon === -1) {
        throw malformed('malformed MIME header: missing colon:', line);
      }
      if (colon === 0 || /[^\t -~\x80-\xff]/.test(line)) {
        throw malformed('malformed MIME header line:', line);
      }
      const name = line.slice(0, colon).toLowerCase();
      const values = headers.get(name) ?? [];
      values.push(line.slice(colon + 1).trim());
      headers.set(name, values);
    }
    return headers;
  }

  /** @returns false at the end of the connection */
  async #fill(): Promise<boolean> {
    if (this.#pending === '') {
      const next = await this.#chunks.next();
      if (next.done !== true) {
        this.#pending = next.value.toString('latin1');
      }
    }
    return this.#pending !== '';
  }

  async #take(count: number, mayEnd = false): Promise<string> {
    let bytes = '';
    while (bytes.length < count && (await this.#fill())) {
      const part = this.#pending.slice(0, count - bytes.length);
      this.#pending = this.#pending.slice(part.length);
      bytes += part;
    }
    if (bytes.length < count && !mayEnd) {
      throw new MalformedResponse('unexpected EOF');
    }
    return bytes;
  }

  /** Ended by LF, CRLF or the end of the connection. */
  async #line(): Promise<string> {
    let line = '';
    for (let isWhole = false; !isWhole && (await this.#fill());) {
      const end = this.#pending.indexOf('\n');
      isWhole = end !== -1;
      const count = isWhole ? end + 1 : this.#pending.length;
      this.#lineBytes += count;
      if (this.#lineBytes > LINE_BYTES_MAX) {
        throw new MalformedResponse(`net/http: server response headers exceeded ${LINE_BYTES_MAX} bytes; aborted`);
      }
      line += await this.#take(count);
    }
    if (line === '') {
      throw new MalformedResponse('unexpected EOF');
    }
    return line.replace(/\r?\n$/, '');
  }
}

function parseStatusLine(line: string): number {
  const [, version, code = ''] = /^([^ ]*) +([^ ]*)/.exec(line) ?? [];
  if (version === undefined) {
    throw malformed('malformed HTTP response', line);
  }
  if (!/^\d{3}$/.test(code)) {
    throw malformed('malformed HTTP status code', code);
  }
  if (!/^HTTP\/\d\.\d$/.test(version)) {
    throw malformed('malformed HTTP version', version);
  }
  return Number(code);
}

function framingOf(status: number, headers: ReadonlyMap<string, readonly string[]>): ResponseHead['framing'] {
  const encoding = headers.get('transfer-encoding')?.join();
  const [length, ...others] = new Set(headers.get('content-length'));
  if (encoding !== undefined && encoding.toLowerCase() !== 'chunked') {
    throw malformed('unsupported transfer encoding:', encoding);
  }
  if (others.length > 0) {
    throw new MalformedResponse('http: message cannot contain multiple Content-Length headers');
  }
  if (length !== undefined && !/^\d+$/.test(length)) {
    throw malformed('bad Content-Length', length);
  }
  if (status === 101 || status === 204 || status === 304) {
    return 0;
  }
  if (encoding !== undefined) {
    return 'chunked';
  }
  return length === undefined ? 'close' : Number(length);
}
