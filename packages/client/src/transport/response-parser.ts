// Reads one HTTP/1.1 response (RFC 9112).
import { type ApiResponse, BODY_BYTES_MAX, BODY_TOO_LARGE, WholeBody } from './transport.ts';

/** Limit for the status line and headers, and for a line of chunked encoding. */
const HEAD_BYTES_MAX = 64 * 1024;
const STATUS_LINE = /^HTTP\/1\.([01]) ([1-9]\d\d)(?: |$)/;
const NO_BYTES: Buffer = Buffer.alloc(0);

/** What the next bytes are. */
type State = 'head' | 'body' | 'body-until-close' | 'chunk-size' | 'chunk' | 'chunk-end' | 'trailer' | 'done';

export class ResponseParser {
  #state: State = 'head';
  #status = 0;
  #headers: Record<string, string | string[]> = {};
  #keepsAlive = false;
  /** The beginning of a head or line whose end has not arrived. */
  #unread = NO_BYTES;
  /** Of the body or of the current chunk. */
  #leftBytes = 0;
  readonly #parts: Buffer[] = [];
  #sizeBytes = 0;

  get hasHead(): boolean {
    return this.#state !== 'head';
  }

  /** Whether the connection may carry another request, once the response is complete. */
  get keepsAlive(): boolean {
    return this.#keepsAlive;
  }

  /** @returns the response once it is complete @throws if it is malformed or too large */
  push(received: Buffer): ApiResponse | undefined {
    const bytes = this.#unread.length === 0 ? received : Buffer.concat([this.#unread, received]);
    this.#unread = NO_BYTES;
    let at = 0;
    while (at < bytes.length && this.#state !== 'done') {
      if (this.#leftBytes > 0) {
        at += this.#takeData(bytes.subarray(at, Math.min(bytes.length, at + this.#leftBytes)));
        continue;
      }
      const separator = this.#state === 'head' ? '\r\n\r\n' : '\r\n';
      const end = bytes.indexOf(separator, at, 'latin1');
      if (end === -1) {
        this.#unread = bytes.subarray(at);
        if (this.#unread.length > HEAD_BYTES_MAX) throw malformed(`no end of a line in ${HEAD_BYTES_MAX} bytes`);
        return undefined;
      }
      this.#takeText(bytes.toString('latin1', at, end));
      at = end + separator.length;
    }
    // Surplus bytes must never be taken for the response to a later request.
    if (at < bytes.length) this.#keepsAlive = false;
    return this.#state === 'done' ? this.#response() : undefined;
  }

  /** Call it when the server has closed the connection. @returns the response, if that is how its body ends */
  end(): ApiResponse | undefined {
    return this.#state === 'body-until-close' ? this.#response() : undefined;
  }

  #response(): ApiResponse {
    const only = this.#parts.length === 1 ? this.#parts[0] : undefined;
    return { status: this.#status, headers: this.#headers, body: new WholeBody(only ?? Buffer.concat(this.#parts)) };
  }

  #takeData(data: Buffer): number {
    this.#sizeBytes += data.length;
    if (this.#sizeBytes > BODY_BYTES_MAX) throw new Error(BODY_TOO_LARGE);
    this.#parts.push(data);
    this.#leftBytes -= data.length;
    if (this.#leftBytes === 0) this.#state = this.#state === 'chunk' ? 'chunk-end' : 'done';
    return data.length;
  }

  #takeText(text: string): void {
    if (this.#state === 'head') this.#takeHead(text);
    else if (this.#state === 'chunk-size') {
      const digits = /^([\da-f]{1,12})[ \t]*(?:;|$)/i.exec(text)?.[1];
      if (digits === undefined) throw malformed('the size of a chunk is not a number');
      this.#leftBytes = Number.parseInt(digits, 16);
      this.#state = this.#leftBytes === 0 ? 'trailer' : 'chunk';
    } else if (text === '') this.#state = this.#state === 'trailer' ? 'done' : 'chunk-size';
    else if (this.#state === 'chunk-end') throw malformed('a chunk is longer than its size');
  }

  #takeHead(text: string): void {
    const lines = text.split('\r\n');
    const found = STATUS_LINE.exec(lines.shift() ?? '');
    if (found === null) throw malformed('it has no status line');
    this.#status = Number(found[2]);
    // An interim response precedes the final one.
    if (this.#status < 200) return;
    this.#headers = headersOf(lines);
    const { connection = '', 'content-length': length, 'transfer-encoding': encoding } = this.#headers;
    this.#keepsAlive = found[1] === '1' && !/close/i.test(String(connection));
    if (this.#status === 204 || this.#status === 304) this.#state = 'done';
    else if (encoding !== undefined) {
      if (String(encoding).toLowerCase() !== 'chunked' || length !== undefined)
        throw malformed('its encoding is unclear');
      this.#state = 'chunk-size';
    } else if (length !== undefined) {
      if (!/^\d{1,15}$/.test(String(length))) throw malformed('Content-Length is not one number');
      this.#leftBytes = Number(length);
      this.#state = this.#leftBytes === 0 ? 'done' : 'body';
    } else {
      this.#leftBytes = Number.POSITIVE_INFINITY;
      this.#state = 'body-until-close';
      this.#keepsAlive = false;
    }
  }
}

function headersOf(lines: readonly string[]): Record<string, string | string[]> {
  const headers: Record<string, string | string[]> = Object.create(null);
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon < 1) throw malformed('a header has no name');
    const name = line.slice(0, colon).toLowerCase();
    const value = line.slice(colon + 1).trim();
    const known = headers[name];
    headers[name] = known === undefined ? value : [known, value].flat();
  }
  return headers;
}

function malformed(why: string): Error {
  return new Error(`The response is not valid HTTP/1.1: ${why}`);
}
