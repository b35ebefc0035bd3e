import { once } from 'node:events';
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import type { ServerConnection } from '@wherry/client';

export interface Answer {
  readonly bytes: number;
  /** Until the first byte of the body. */
  readonly firstMs: number;
  readonly tookMs: number;
}

/** A minimal client on one HTTP/2 connection. It must be cheap, because it shares two cores with the server. */
export class Http2Client {
  readonly #session: ClientHttp2Session;
  readonly #headers: Readonly<Record<string, string>>;

  /** @param headers sent with every request, for example for impersonation */
  static async open(
    { server, ca, cert, key }: ServerConnection,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<Http2Client> {
    const session = connect(server, { ca, cert, key, settings: { initialWindowSize: 8 << 20 } });
    await once(session, 'connect');
    session.setLocalWindowSize(64 << 20);
    return new Http2Client(session, headers);
  }

  private constructor(session: ClientHttp2Session, headers: Readonly<Record<string, string>>) {
    this.#session = session;
    this.#headers = headers;
  }

  /** @throws Error unless the status is 2xx */
  async request(method: string, path: string, body?: string, type = 'application/json'): Promise<Answer> {
    const startMs = performance.now();
    const stream = this.stream(method, path, body === undefined ? {} : { 'content-type': type });
    stream.end(body);
    let status = 0;
    let bytes = 0;
    let firstMs = Number.NaN;
    stream.on('response', (headers) => {
      status = headers[':status'] ?? 0;
    });
    stream.on('data', (chunk: Buffer) => {
      if (bytes === 0) {
        firstMs = performance.now() - startMs;
      }
      bytes += chunk.length;
    });
    await once(stream, 'end');
    if (status < 200 || status > 299) {
      throw new Error(`${method} ${path} was answered with ${status}`);
    }
    return { bytes, firstMs, tookMs: performance.now() - startMs };
  }

  stream(method: string, path: string, headers: Readonly<Record<string, string>> = {}): ClientHttp2Stream {
    return this.#session.request({ ':method': method, ':path': path, ...this.#headers, ...headers });
  }

  close(): void {
    this.#session.destroy();
  }
}
