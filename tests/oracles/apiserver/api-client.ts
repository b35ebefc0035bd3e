import { once } from 'node:events';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { DEADLINE_MS } from '../../harness/deadline.ts';

const BODY_IDLE_MS_MAX = 20_000;
/** Well below the 90 s after which the server closes an idle connection, which a request could meet. */
const POOL_IDLE_MS_MAX = 30_000;

export interface ApiRequest {
  readonly method: string;
  /** Includes the query string. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** An object is sent as JSON, a text or bytes as they are. */
  readonly body?: object | string | Buffer;
  /** No client certificate. */
  readonly anonymous?: boolean;
  /** The response is compared line by line, without being parsed. */
  readonly isText?: boolean;
}

export interface ApiAnswer {
  /** 0 if the connection was closed without a response. */
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface Credentials {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A raw HTTP/1.1 client for one server. */
export class ApiClient {
  readonly #server: string;
  readonly #known: Agent;
  readonly #anonymous: Agent;

  constructor(server: string, { ca, cert, key }: Credentials) {
    this.#server = server;
    this.#known = new Agent({ keepAlive: true, timeout: POOL_IDLE_MS_MAX, ca, cert, key });
    this.#anonymous = new Agent({ keepAlive: true, timeout: POOL_IDLE_MS_MAX, ca });
  }

  async send({ method, path, headers, body, anonymous = false }: ApiRequest): Promise<ApiAnswer> {
    const bytes = body === undefined ? undefined : encode(body);
    const agent = anonymous ? this.#anonymous : this.#known;
    const all = {
      ...(bytes === undefined ? {} : { 'content-type': 'application/json', 'content-length': String(bytes.length) }),
      ...headers,
    };
    const sent = request(`${this.#server}${path}`, {
      method,
      headers: all,
      agent,
      maxHeaderSize: 1 << 20,
      timeout: DEADLINE_MS,
    });
    sent.on('timeout', () => sent.destroy(new Error(`${method} ${path} was not answered in time`)));
    // After the response has started, errors reach the reader of its body.
    sent.on('error', () => {});
    sent.end(bytes);
    const [response] = (await once(sent, 'response').catch(failed)) as [IncomingMessage | undefined];
    if (response === undefined) {
      return closed;
    }
    sent.setTimeout(BODY_IDLE_MS_MAX);
    const { statusCode = 0, headers: answered } = response;
    return { status: statusCode, headers: answered, body: await bodyOf(response, path) };
  }

  /** The body of a GET that does not end, such as a watch. The caller destroys it. */
  async stream(path: string): Promise<IncomingMessage> {
    const sent = request(`${this.#server}${path}`, { agent: this.#known }).end();
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    return response;
  }

  get port(): string {
    return new URL(this.#server).port;
  }

  close(): void {
    this.#known.destroy();
    this.#anonymous.destroy();
  }
}

/** Reads as much of the body as arrives; the timeout cuts off an endless one. */
async function bodyOf(response: IncomingMessage, path: string): Promise<Buffer> {
  const startedMs = Date.now();
  const chunks: Buffer[] = [];
  try {
    for await (const chunk of response) {
      chunks.push(chunk as Buffer);
    }
  } catch (error) {
    process.stderr.write(`The body of ${path} was cut off after ${Date.now() - startedMs} ms: ${error}\n`);
    chunks.push(Buffer.from('<cut off>'));
  }
  return Buffer.concat(chunks);
}

/** The result of a handler panic, after which the server closes the connection. */
const closed: ApiAnswer = { status: 0, headers: {}, body: Buffer.alloc(0) };

function failed(error: NodeJS.ErrnoException): readonly undefined[] {
  if (error.code !== 'ECONNRESET') {
    throw error;
  }
  return [undefined];
}

function encode(body: object | string | Buffer): Buffer {
  if (Buffer.isBuffer(body)) {
    return body;
  }
  return Buffer.from(typeof body === 'string' ? body : JSON.stringify(body));
}
