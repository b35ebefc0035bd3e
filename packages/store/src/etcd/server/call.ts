import type { Clock, Logger, Timer } from '@wherry/daemon';
import {
  ByteWriter,
  encodeGrpcStatusText,
  GrpcMessageReader,
  MalformedBytes,
  RefusedGrpcMessage,
  writeGrpcMessage,
} from '@wherry/formats';
import { REQUEST_FRAME_BYTES_MAX } from '../../schema/limits.ts';
import { encodeHeaders, type Field } from '../http2/hpack.ts';
import type { Stream } from '../http2/stream.ts';
import { type GrpcStatus, grpcCodes, OK, parseTimeout } from './status.ts';

const RESPONSE_FIELDS: readonly Field[] = [
  [':status', '200'],
  ['content-type', 'application/grpc'],
];
const RESPONSE = encodeHeaders(RESPONSE_FIELDS);
const OK_TRAILERS = encodeHeaders([['grpc-status', '0']]);
/** Longer timers would fire at once. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** A method's callbacks for one call. */
export interface CallHandler {
  /** A complete message. @throws MalformedBytes, which fails the call */
  message(bytes: Buffer): void;
  /** The client has finished sending. */
  halfClosed?(): void;
  /** Buffered output has been sent. */
  drained?(): void;
  /** The call has ended, from either side. */
  closed?(): void;
}

/** A call as its method sees it. */
export type Call = Omit<GrpcCall, 'serve'>;

/** The server side of one gRPC call on an HTTP/2 stream: messages, deadline and final status. */
export class GrpcCall {
  readonly #stream: Stream;
  readonly #logger: Logger;
  readonly #onSent: () => void;
  #handler: CallHandler | undefined;
  #deadline: Timer | undefined;
  /** The messages of this event loop iteration, coalesced into one write. */
  #writer: ByteWriter | undefined;
  #state: 'new' | 'responding' | 'finished' = 'new';

  /** @param onSent called when anything is sent to the client */
  constructor(stream: Stream, logger: Logger, onSent: () => void) {
    this.#stream = stream;
    this.#logger = logger;
    this.#onSent = onSent;
  }

  /** False once the call is finished or lost. */
  get open(): boolean {
    return this.#state !== 'finished';
  }

  /** Whether the client set clientv3.WithRequireLeader. */
  get requiresLeader(): boolean {
    return this.#stream.headers.get('hasleader') === 'true';
  }

  /** Bytes not yet sent. */
  get waitingBytes(): number {
    return this.#stream.waitingBytes + (this.#writer?.length ?? 0);
  }

  /** Starts delivering the call's events to its handler. */
  serve(handler: CallHandler, clock: Clock): void {
    this.#handler = handler;
    const reader = new GrpcMessageReader(REQUEST_FRAME_BYTES_MAX);
    const take = (message: Buffer) => {
      if (this.open) handler.message(message);
    };
    this.#stream.events = {
      data: (chunk) => {
        if (!this.open) return 0;
        try {
          reader.push(chunk, take);
        } catch (error) {
          this.#refuse(error);
        }
        return reader.heldBytes;
      },
      ended: () => {
        if (!this.open) return;
        if (reader.heldBytes === 0) handler.halfClosed?.();
        else this.finish({ code: grpcCodes.internal, message: 'the call ended inside a message' });
      },
      drained: () => this.open && handler.drained?.(),
      closed: () => this.#end(),
    };
    this.#armDeadline(clock);
  }

  /**
   * Sends one message of a streaming response.
   * @param sizeBytes an estimate of its size
   */
  send(write: (writer: ByteWriter) => void, sizeBytes = 1024): void {
    if (!this.open) return;
    if (this.#writer === undefined) {
      this.#writer = new ByteWriter(sizeBytes);
      queueMicrotask(() => this.#flush());
    }
    writeGrpcMessage(this.#writer, write);
  }

  /** Sends a unary response and the OK status. */
  reply(write: (writer: ByteWriter) => void): void {
    if (!this.open) return;
    const writer = new ByteWriter(128);
    writeGrpcMessage(writer, write);
    this.#respond();
    this.#end();
    this.#stream.sendData(writer.finish());
    this.#stream.sendTrailers(OK_TRAILERS);
  }

  finish(status: GrpcStatus): void {
    if (!this.open) return;
    this.#flush();
    const fresh = this.#state === 'new';
    this.#end();
    this.#onSent();
    if (fresh) this.#stream.sendHeaders(encodeHeaders([...RESPONSE_FIELDS, ...statusFields(status)]), true);
    else this.#stream.sendTrailers(status === OK ? OK_TRAILERS : encodeHeaders(statusFields(status)));
  }

  #respond(): void {
    this.#onSent();
    if (this.#state !== 'new') return;
    this.#state = 'responding';
    this.#stream.sendHeaders(RESPONSE, false);
  }

  #flush(): void {
    const writer = this.#writer;
    this.#writer = undefined;
    if (writer === undefined || !this.open) return;
    this.#respond();
    this.#stream.sendData(writer.finish());
  }

  #end(): void {
    if (this.#state === 'finished') return;
    this.#state = 'finished';
    this.#deadline?.cancel();
    this.#handler?.closed?.();
  }

  #armDeadline(clock: Clock): void {
    const header = this.#stream.headers.get('grpc-timeout');
    if (header === undefined) return;
    const timeoutMs = parseTimeout(header);
    if (timeoutMs === undefined) {
      this.finish({ code: grpcCodes.internal, message: `malformed grpc-timeout: ${header}` });
      return;
    }
    this.#deadline = clock.setTimer(Math.min(timeoutMs, TIMER_MS_MAX), () =>
      this.finish({ code: grpcCodes.deadlineExceeded, message: 'context deadline exceeded' }),
    );
  }

  #refuse(error: unknown): void {
    if (error instanceof RefusedGrpcMessage) {
      const code = error.why === 'tooLarge' ? grpcCodes.resourceExhausted : grpcCodes.unimplemented;
      this.finish({ code, message: error.message });
    } else if (error instanceof MalformedBytes) {
      this.#logger.debug({ err: error }, 'message refused');
      this.finish({ code: grpcCodes.internal, message: `grpc: error unmarshalling request: ${error.message}` });
    } else throw error;
  }
}

function statusFields({ code, message }: GrpcStatus): readonly Field[] {
  const status: Field = ['grpc-status', String(code)];
  return message === '' ? [status] : [status, ['grpc-message', encodeGrpcStatusText(message)]];
}
