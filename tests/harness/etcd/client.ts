import { type ClientHttp2Session, type ClientHttp2Stream, connect, type SecureClientSessionOptions } from 'node:http2';
import { eventually } from '../eventually.ts';
import { decodeMessage, encodeMessage, type Message } from './messages.ts';
import { type Method, methods, pathOf } from './methods.ts';

/** The gRPC message prefix: a compression flag and the length. */
const PREFIX_BYTES = 5;

/** The result of a call: gRPC status code and message, and the responses received. */
export interface Outcome {
  readonly code: number;
  readonly text: string;
  readonly messages: readonly Message[];
}

/** A gRPC client for etcd or Wherry's store. Uses the tests' own codecs. */
export class EtcdClient {
  readonly #session: ClientHttp2Session;

  /** @param tls for https */
  constructor(url: string, tls: SecureClientSessionOptions = {}) {
    this.#session = connect(url, tls);
    // A failed call reports the error itself.
    this.#session.on('error', () => undefined);
  }

  /** Waits until the member is reachable and has a leader. */
  static serving(url: string, tls: SecureClientSessionOptions = {}): Promise<EtcdClient> {
    return eventually(`${url} serves`, async () => {
      const client = new EtcdClient(url, tls);
      try {
        const { code, text } = await client.call('KV/Range', { key: 'a' });
        if (code !== 0) {
          throw new Error(text);
        }
        return client;
      } catch (error) {
        client.close();
        throw error;
      }
    });
  }

  close(): void {
    this.#session.destroy();
  }

  /** @param metadata additional headers */
  call(method: Method, request: Message = {}, metadata: Readonly<Record<string, string>> = {}): Promise<Outcome> {
    const call = this.open(method, metadata);
    call.send(request);
    call.end();
    return call.outcome;
  }

  open(method: Method, metadata: Readonly<Record<string, string>> = {}): EtcdCall {
    const stream = this.#session.request({
      ':method': 'POST',
      ':path': pathOf(method),
      'content-type': 'application/grpc',
      te: 'trailers',
      ...metadata,
    });
    return new EtcdCall(stream, method);
  }
}

/** One gRPC call; `messages` grows as responses arrive. */
export class EtcdCall {
  readonly messages: Message[] = [];
  readonly outcome: Promise<Outcome>;
  readonly #stream: ClientHttp2Stream;
  readonly #method: Method;

  constructor(stream: ClientHttp2Stream, method: Method) {
    this.#stream = stream;
    this.#method = method;
    let chunks: Buffer[] = [];
    let length = 0;
    let needed = PREFIX_BYTES;
    let status: Readonly<Record<string, unknown>> = {};
    const note = (headers: Readonly<Record<string, unknown>>) => {
      if (headers['grpc-status'] !== undefined) {
        status = headers;
      }
    };
    stream.on('response', note);
    stream.on('trailers', note);
    stream.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      length += chunk.length;
      while (length >= needed) {
        const bytes = Buffer.concat(chunks, length);
        chunks = [bytes];
        needed = PREFIX_BYTES + bytes.readUInt32BE(1);
        if (length < needed) {
          return;
        }
        this.messages.push(decodeMessage(methods[method][1], bytes.subarray(PREFIX_BYTES, needed)));
        chunks = [bytes.subarray(needed)];
        length -= needed;
        needed = PREFIX_BYTES;
      }
    });
    this.outcome = new Promise((resolve, reject) => {
      stream.on('error', reject);
      stream.on('close', () => {
        const code = Number(status['grpc-status'] ?? -1);
        resolve({ code, text: decodeURIComponent(String(status['grpc-message'] ?? '')), messages: this.messages });
      });
    });
    // Avoids an unhandled rejection when the caller does not await the outcome.
    this.outcome.catch(() => undefined);
  }

  send(request: Message): void {
    const payload = encodeMessage(methods[this.#method][0], request);
    const head = Buffer.alloc(PREFIX_BYTES);
    head.writeUInt32BE(payload.length, 1);
    this.#stream.write(Buffer.concat([head, payload]));
  }

  end(): void {
    this.#stream.end();
  }

  /** Stops reading, which applies backpressure to the server. */
  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  cancel(): void {
    this.#stream.close(8);
  }
}
