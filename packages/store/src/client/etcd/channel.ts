import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from 'node:http2';
import type { Duplex } from 'node:stream';
import { MessageReader, PREFIX_BYTES } from '../../grpc/messages.ts';
import { ByteReader, ByteWriter } from '../../schema/bytes.ts';
import { type Codec, NO_FACTS } from '../../schema/codec.ts';
import { RESPONSE_BYTES_MAX } from '../../schema/limits.ts';
import { checkSendable } from '../request-size.ts';

/** Bytes that a member may send ahead, on one call and on all: lists of many MiB should not wait for our nods. */
const CALL_WINDOW_BYTES = 4 << 20;
const CHANNEL_WINDOW_BYTES = 16 << 20;
/** What Node may hold for one connection; its own 10 MB refuse calls while one large list arrives. */
const SESSION_MEGABYTES_MAX = 1024;

/** A call that did not end well. */
export class CallFailed extends Error {
  override readonly name = 'CallFailed';
  /** gRPC's status code; 0: the connection broke before there was one. */
  readonly code: number;
  /** False: the member has certainly not begun with it. */
  readonly sent: boolean;

  constructor(code: number, message: string, { cause, sent = true }: { cause?: unknown; sent?: boolean } = {}) {
    super(message, { cause });
    this.code = code;
    this.sent = sent;
  }
}

export interface CallEvents {
  message(bytes: Buffer): void;
  /** Once, after the last message. */
  ended(failure: CallFailed | undefined): void;
}

export interface OpenCall {
  /** @throws StoreError requestTooLarge, and then nothing was sent */
  send<Q>(codec: Codec<Q>, made: Q): void;
  /** We have nothing more to say. */
  finish(): void;
  /** The member need not go on; `ended` is not called any more. */
  cancel(): void;
  /** While paused, the member can send a window's bytes and no more. */
  pause(): void;
  resume(): void;
}

/** Metadata with which a stream ends once its member has had no leader for long (clientv3's WithRequireLeader). */
const requireLeader = { hasleader: 'true' };

/**
 * gRPC over one HTTP/2 connection. Deadlines are the caller's: giving a call up resets its stream, which ends the
 * member's work on it as a `grpc-timeout` would.
 */
export class GrpcChannel {
  readonly url: string;
  readonly #session: ClientHttp2Session;
  #failure: Error | undefined;
  #received = 0;

  /** @param stream what to speak over; without, a connection is made */
  constructor(url: string, how: { readonly stream: Duplex } | { readonly tls: object }, onClose?: () => void) {
    this.url = url;
    this.#session = connect(url, {
      ...('stream' in how ? { createConnection: () => how.stream } : how.tls),
      settings: { enablePush: false, initialWindowSize: CALL_WINDOW_BYTES },
      maxSessionMemory: SESSION_MEGABYTES_MAX,
    });
    this.#session.on('connect', () => !this.closed && this.#session.setLocalWindowSize(CHANNEL_WINDOW_BYTES));
    this.#session.on('error', (error) => {
      this.#failure = error;
    });
    if (onClose !== undefined) this.#session.on('close', onClose);
  }

  /** No call can be begun: the connection is gone, or the member has said that it is going. */
  get closed(): boolean {
    return this.#session.closed || this.#session.destroyed;
  }

  /** Grows whenever the member says something. */
  get received(): number {
    return this.#received;
  }

  /** Asks for a sign of life. Nothing is called when none comes: how long to wait is the caller's to decide. */
  ping(onAnswer: () => void): void {
    if (!this.closed) this.#session.ping((error) => error === null && onAnswer());
  }

  /** Begins a call. @param path service and method, `KV/Range` */
  open(path: string, events: CallEvents, options: { readonly requiresLeader?: boolean } = {}): OpenCall {
    const stream = this.#request(path, options.requiresLeader === true);
    if (stream === undefined) {
      queueMicrotask(() => events.ended(this.#broken(undefined, false)));
      return noCall;
    }
    const reader = new MessageReader(RESPONSE_BYTES_MAX);
    let status: { readonly code: number; readonly message: string } | undefined;
    let cause: Error | undefined;
    let over = false;
    const note = (headers: Readonly<Record<string, unknown>>) => {
      this.#received += 1;
      if (headers['grpc-status'] !== undefined) status = statusOf(headers);
      else if (headers[':status'] !== undefined && headers[':status'] !== 200) {
        cause = new Error(`HTTP status ${headers[':status']}`);
      }
    };
    const end = () => {
      if (over) return;
      over = true;
      if (status?.code === 0) events.ended(undefined);
      else if (status !== undefined) events.ended(new CallFailed(status.code, status.message));
      else events.ended(this.#broken(cause, stream.rstCode !== constants.NGHTTP2_REFUSED_STREAM));
    };
    stream.on('response', note);
    stream.on('trailers', note);
    stream.on('data', (chunk: Buffer) => {
      this.#received += 1;
      if (over) return;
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
      send: (codec, made) => void stream.write(encodeRequest(codec, made)),
      finish: () => void stream.end(),
      cancel: () => {
        over = true;
        stream.close(constants.NGHTTP2_CANCEL);
      },
      pause: () => void stream.pause(),
      resume: () => void stream.resume(),
    };
  }

  /** One request, one answer. @throws CallFailed, or the signal's reason */
  unary<Q, R>(
    path: string,
    request: Codec<Q>,
    made: Q,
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
          if (failure !== undefined) reject(failure);
          else if (answer === undefined)
            reject(new CallFailed(constants.NGHTTP2_INTERNAL_ERROR, `${this.url} sent no answer`));
          else resolve(response.read(new ByteReader(answer)));
        },
      });
      try {
        call.send(request, made);
      } catch (error) {
        call.cancel();
        throw error;
      }
      signal?.addEventListener('abort', abort, { once: true });
      call.finish();
    });
  }

  /** Calls `onMessage` for each message of the answer, one after the other. */
  async stream<Q>(
    path: string,
    request: Codec<Q>,
    made: Q,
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
            if (waiting === 0) call.resume();
          });
          work.catch((error) => {
            call.cancel();
            reject(error);
          });
        },
        ended: (failure) => (failure === undefined ? resolve(work) : reject(failure)),
      });
      call.send(request, made);
      call.finish();
    });
  }

  /** Takes no more calls, and closes after the last. */
  retire(): void {
    this.#session.close();
  }

  close(): void {
    this.#session.destroy();
  }

  #request(path: string, requiresLeader: boolean): ClientHttp2Stream | undefined {
    if (this.closed) return undefined;
    return this.#session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.${path}`,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...(requiresLeader ? requireLeader : {}),
    });
  }

  #broken(cause: Error | undefined, sent: boolean): CallFailed {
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

function statusOf(headers: Readonly<Record<string, unknown>>): { readonly code: number; readonly message: string } {
  return { code: Number(headers['grpc-status']), message: decodedMessage(String(headers['grpc-message'] ?? '')) };
}

/** A text that is wrongly encoded is better than none. */
function decodedMessage(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function encodeRequest<Q>(codec: Codec<Q>, made: Q): Buffer {
  const writer = new ByteWriter(64);
  writer.u8(0);
  writer.u32(0);
  codec.write(writer, made, NO_FACTS);
  checkSendable(writer.length - PREFIX_BYTES);
  writer.u32At(1, writer.length - PREFIX_BYTES);
  return writer.finish();
}
