import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from 'node:http2';
import type { Duplex } from 'node:stream';
import { closeOnReset } from '@wherry/daemon';
import { ByteReader, ByteWriter, decodeGrpcStatusText, GrpcMessageReader, writeGrpcMessage } from '@wherry/formats';
import { type Codec, NO_HEADER_FIELDS } from '../../schema/codec.ts';
import { RESPONSE_BYTES_MAX } from '../../schema/limits.ts';
import { checkSendable } from '../../transport/request-size.ts';
import { CallFailed } from './errors.ts';

/** Receive windows of a call and of the connection. Large lists should not stall on WINDOW_UPDATE. */
const CALL_WINDOW_BYTES = 4 << 20;
const CHANNEL_WINDOW_BYTES = 16 << 20;
/** Node's default session memory of 10 MB would refuse calls while one large list arrives. */
const SESSION_MEGABYTES_MAX = 1024;

export interface CallEvents {
  message(bytes: Buffer): void;
  /** Called once, after the last message. */
  ended(failure: CallFailed | undefined): void;
}

export interface OpenCall {
  /** @throws StoreError requestTooLarge, before anything is sent */
  send<Q>(codec: Codec<Q>, value: Q): void;
  /** Half-closes the call. */
  finish(): void;
  /** Cancels the call. `ended` is not called afterwards. */
  cancel(): void;
  /** While paused, the server can send at most one more window of data. */
  pause(): void;
  resume(): void;
}

/** Metadata of clientv3.WithRequireLeader: the stream ends if the member stays without a leader. */
const requireLeader = { hasleader: 'true' };

/**
 * A gRPC client on one HTTP/2 connection. It sends no `grpc-timeout`: the caller aborts a call, which resets its stream
 * and stops the server's work.
 */
export class GrpcChannel {
  readonly url: string;
  readonly #session: ClientHttp2Session;
  #failure: Error | undefined;
  #received = 0;

  /** @param transport an existing stream, or TLS options for a new connection */
  constructor(
    url: string,
    transport: { readonly stream: Duplex } | { readonly tls: object },
    onClose?: () => void,
    onGoAway?: () => void,
  ) {
    this.url = url;
    this.#session = connect(url, {
      ...('stream' in transport ? { createConnection: () => transport.stream } : transport.tls),
      settings: { enablePush: false, initialWindowSize: CALL_WINDOW_BYTES },
      maxSessionMemory: SESSION_MEGABYTES_MAX,
    });
    closeOnReset(this.#session);
    this.#session.on('connect', () => !this.closed && this.#session.setLocalWindowSize(CHANNEL_WINDOW_BYTES));
    this.#session.on('error', (error) => {
      this.#failure = error;
    });
    if (onClose !== undefined) {
      this.#session.on('close', onClose);
    }
    if (onGoAway !== undefined) {
      this.#session.on('goaway', onGoAway);
    }
  }

  /** Fails all calls if the TLS handshake has not finished, as with a paused server, whose kernel still accepts. */
  failUnlessConnected(reason: Error): void {
    if (!this.#session.connecting) {
      return;
    }
    // The calls end before the session emits its error.
    this.#failure = reason;
    this.#session.destroy();
  }

  /** Whether no call can start, because the connection is closed or the server sent GOAWAY. */
  get closed(): boolean {
    return this.#session.closed || this.#session.destroyed;
  }

  /** Increases whenever data arrives. */
  get received(): number {
    return this.#received;
  }

  /** Sends an HTTP/2 PING. `onAnswer` is not called on failure, so the caller needs its own timeout. */
  ping(onAnswer: () => void): void {
    if (!this.closed) {
      this.#session.ping((error) => error === null && onAnswer());
    }
  }

  /**
   * Starts a call.
   * @param path service and method, such as `KV/Range`
   */
  open(path: string, events: CallEvents, options: { readonly requiresLeader?: boolean } = {}): OpenCall {
    const stream = this.#request(path, options.requiresLeader === true);
    if (stream === undefined) {
      queueMicrotask(() => events.ended(this.#connectionError(undefined, false)));
      return noCall;
    }
    const reader = new GrpcMessageReader(RESPONSE_BYTES_MAX);
    let status: { readonly code: number; readonly message: string } | undefined;
    let cause: Error | undefined;
    let isEnded = false;
    const onHeaders = (headers: Readonly<Record<string, unknown>>) => {
      this.#received += 1;
      if (headers['grpc-status'] !== undefined) {
        status = readStatus(headers);
      } else if (headers[':status'] !== undefined && headers[':status'] !== 200) {
        cause = new Error(`HTTP status ${headers[':status']}`);
      }
    };
    const end = () => {
      if (isEnded) {
        return;
      }
      isEnded = true;
      if (status?.code === 0) {
        events.ended(undefined);
      } else if (status !== undefined) {
        events.ended(new CallFailed(status.code, status.message));
      } else {
        events.ended(this.#connectionError(cause, stream.rstCode !== constants.NGHTTP2_REFUSED_STREAM));
      }
    };
    stream.on('response', onHeaders);
    stream.on('trailers', onHeaders);
    stream.on('data', (chunk: Buffer) => {
      this.#received += 1;
      if (isEnded) {
        return;
      }
      try {
        reader.push(chunk, (message) => events.message(message));
      } catch (error) {
        cause = error as Error;
        stream.close(constants.NGHTTP2_CANCEL);
        end();
      }
    });
    stream.on('end', () => status !== undefined && end());
    stream.on('error', (error) => {
      cause ??= error;
    });
    stream.on('close', end);
    return {
      send: (codec, value) => {
        stream.write(encodeRequest(codec, value));
      },
      finish: () => {
        stream.end();
      },
      cancel: () => {
        isEnded = true;
        stream.close(constants.NGHTTP2_CANCEL);
      },
      pause: () => {
        stream.pause();
      },
      resume: () => {
        stream.resume();
      },
    };
  }

  /**
   * A unary call.
   * @throws CallFailed, or the signal's reason
   */
  unary<Q, R>(
    path: string,
    request: Codec<Q>,
    value: Q,
    response: Pick<Codec<R>, 'read'>,
    signal?: AbortSignal,
  ): Promise<R> {
    return new Promise((resolve, reject) => {
      let answer: Buffer | undefined;
      const abort = () => {
        call.cancel();
        reject(signal?.reason);
      };
      const call = this.open(path, {
        message: (bytes) => {
          answer = bytes;
        },
        ended: (failure) => {
          signal?.removeEventListener('abort', abort);
          if (failure !== undefined) {
            reject(failure);
          } else if (answer === undefined) {
            reject(new CallFailed(constants.NGHTTP2_INTERNAL_ERROR, `${this.url} sent no answer`));
          } else {
            resolve(response.read(new ByteReader(answer)));
          }
        },
      });
      try {
        call.send(request, value);
      } catch (error) {
        call.cancel();
        throw error;
      }
      signal?.addEventListener('abort', abort, { once: true });
      call.finish();
    });
  }

  /** A server-streaming call. Awaits `onMessage` for each message in order. */
  async stream<Q>(
    path: string,
    request: Codec<Q>,
    value: Q,
    onMessage: (message: Buffer) => void | Promise<void>,
  ): Promise<void> {
    let work = Promise.resolve();
    let waiting = 0;
    await new Promise<void>((resolve, reject) => {
      const call = this.open(path, {
        message: (bytes) => {
          waiting += 1;
          call.pause();
          work = work.then(async () => {
            await onMessage(bytes);
            waiting -= 1;
            if (waiting === 0) {
              call.resume();
            }
          });
          work.catch((error) => {
            call.cancel();
            reject(error);
          });
        },
        ended: (failure) => (failure === undefined ? resolve(work) : reject(failure)),
      });
      call.send(request, value);
      call.finish();
    });
  }

  /** Accepts no new calls and closes after the last one. */
  retire(): void {
    this.#session.close();
  }

  close(): void {
    this.#session.destroy();
  }

  #request(path: string, requiresLeader: boolean): ClientHttp2Stream | undefined {
    if (this.closed) {
      return undefined;
    }
    return this.#session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.${path}`,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...(requiresLeader ? requireLeader : {}),
    });
  }

  #connectionError(cause: Error | undefined, sent: boolean): CallFailed {
    const failure = this.#failure ?? cause;
    return new CallFailed(0, `Cannot reach ${this.url}: ${failure?.message ?? 'connection closed'}`, {
      cause: failure,
      sent,
    });
  }
}

const noCall: OpenCall = {
  send: () => undefined,
  finish: () => undefined,
  cancel: () => undefined,
  pause: () => undefined,
  resume: () => undefined,
};

function readStatus(headers: Readonly<Record<string, unknown>>): { readonly code: number; readonly message: string } {
  return { code: Number(headers['grpc-status']), message: decodeGrpcStatusText(String(headers['grpc-message'] ?? '')) };
}

function encodeRequest<Q>(codec: Codec<Q>, value: Q): Buffer {
  const writer = new ByteWriter(64);
  checkSendable(writeGrpcMessage(writer, (to) => codec.write(to, value, NO_HEADER_FIELDS)));
  return writer.finish();
}
