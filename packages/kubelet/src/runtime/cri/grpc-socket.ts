// Unary gRPC calls over a Unix socket, which is all that CRI needs.
import { type ClientHttp2Session, type ClientHttp2Stream, connect, type IncomingHttpHeaders } from 'node:http2';
import { connect as dial } from 'node:net';
import { type Clock, inGoWording, shortSocketPath } from '@wherry/daemon';
import { decodeGrpcStatusText, GrpcMessageReader, messageOf, RefusedGrpcMessage } from '@wherry/formats';

export const grpcCodes = { deadlineExceeded: 4, notFound: 5, resourceExhausted: 8, unimplemented: 12, unavailable: 14 };

export type GrpcAnswer =
  | { readonly kind: 'message'; readonly bytes: Buffer }
  | { readonly kind: 'status'; readonly code: number; readonly details: string };

/** Upstream's limit. */
const MESSAGE_BYTES_MAX = 16 << 20;
/** A compression flag and the message's length. */
const PREFIX_BYTES = 5;
/** The server learns a later deadline than ours, since it may end the call at that time without a status. */
const SERVER_SLACK_SECONDS = 1;

const timedOut: GrpcAnswer = { kind: 'status', code: grpcCodes.deadlineExceeded, details: 'context deadline exceeded' };

/** It connects at the first call, and again at the next one after the connection has broken. */
export class GrpcSocket implements Disposable {
  readonly #path: string;
  readonly #clock: Clock;
  #session: ClientHttp2Session | undefined;

  constructor(path: string, clock: Clock) {
    this.#path = path;
    this.#clock = clock;
  }

  /** @throws only the signal's reason */
  async call(method: string, request: Uint8Array, timeoutMs: number, signal?: AbortSignal): Promise<GrpcAnswer> {
    signal?.throwIfAborted();
    const ended = Promise.withResolvers<GrpcAnswer>();
    const abort = (): void => ended.reject(signal?.reason);
    const timer = this.#clock.setTimer(timeoutMs, () => ended.resolve(timedOut));
    signal?.addEventListener('abort', abort);
    let stream: ClientHttp2Stream | undefined;
    try {
      stream = this.#connected().request({
        ':method': 'POST',
        ':path': `/${method}`,
        'content-type': 'application/grpc',
        te: 'trailers',
        'grpc-timeout': `${Math.ceil(timeoutMs / 1000) + SERVER_SLACK_SECONDS}S`,
      });
      const prefix = Buffer.alloc(PREFIX_BYTES);
      prefix.writeUInt32BE(request.length, 1);
      stream.end(Buffer.concat([prefix, request]));
      return await Promise.race([readAnswer(stream), ended.promise]);
    } catch (error) {
      signal?.throwIfAborted();
      return failure(error);
    } finally {
      timer.cancel();
      signal?.removeEventListener('abort', abort);
      stream?.destroy();
    }
  }

  #connected(): ClientHttp2Session {
    if (this.#session?.closed === false && !this.#session.destroyed) return this.#session;
    using short = shortSocketPath(this.#path);
    const session = connect('http://localhost', { createConnection: () => dial(short.path) });
    // Each of its streams gets the error too.
    session.on('error', () => session.destroy());
    this.#session = session;
    return session;
  }

  [Symbol.dispose](): void {
    this.#session?.destroy();
  }
}

async function readAnswer(stream: ClientHttp2Stream): Promise<GrpcAnswer> {
  // A failure may have its status in the response's headers.
  const headers: IncomingHttpHeaders = {};
  stream.on('response', (first) => Object.assign(headers, first));
  stream.on('trailers', (last) => Object.assign(headers, last));
  const reader = new GrpcMessageReader(MESSAGE_BYTES_MAX);
  let bytes = Buffer.alloc(0);
  for await (const chunk of stream) {
    reader.push(chunk, (message) => {
      bytes = Buffer.from(message);
    });
  }
  const { 'grpc-status': code, 'grpc-message': text = '' } = headers;
  if (code === '0') return { kind: 'message', bytes };
  if (code !== undefined) return { kind: 'status', code: Number(code), details: decodeGrpcStatusText(String(text)) };
  throw new Error('EOF');
}

/** In the words of Go's client. */
function failure(error: unknown): GrpcAnswer {
  // A stream without a connection only says that it was given up; its cause says why.
  const text = inGoWording(messageOf((error as Error).cause ?? error));
  if (error instanceof RefusedGrpcMessage) return { kind: 'status', code: grpcCodes.resourceExhausted, details: text };
  const details = text.startsWith('dial ')
    ? `connection error: desc = "transport: Error while dialing: ${text}"`
    : `error reading from server: ${text}`;
  return { kind: 'status', code: grpcCodes.unavailable, details };
}
