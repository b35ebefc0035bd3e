import { constants, type IncomingHttpHeaders, type OutgoingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { Clock, Logger, Timer } from '@wherry/daemon';
import {
  ByteWriter,
  encodeGrpcStatusText,
  GrpcMessageReader,
  MalformedBytes,
  RefusedGrpcMessage,
  writeGrpcMessage,
} from '@wherry/formats';
import type { EndCall } from '../../diagnostics/call-metrics.ts';
import type { PingPolicy } from './ping-policy.ts';
import { type GrpcStatus, grpcCodes, OK, parseTimeout } from './status.ts';

const RESPONSE_HEADERS = { ':status': 200, 'content-type': 'application/grpc' };
/** Node would add a Date header, which clients would see as metadata. */
const NO_DATE = { sendDate: false };
/** Limit on the buffered bytes of a connection's incomplete messages. */
const HELD_BYTES_MAX = 128 << 20;
/** The buffer of a unary response starts at this size, and grows if needed. */
const REPLY_SIZE_HINT_BYTES = 128;
/** Longer timers would fire at once. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** What the calls of one connection share. */
export interface ConnectionState {
  readonly pings: PingPolicy;
  /** The bytes of their incomplete messages. */
  heldBytes: number;
}

/** A method's callbacks for one call. */
export interface CallHandler {
  /**
   * A complete message.
   * @throws MalformedBytes, which fails the call
   */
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
  readonly #stream: ServerHttp2Stream;
  readonly #headers: IncomingHttpHeaders;
  readonly #connection: ConnectionState;
  readonly #logger: Logger;
  /** This call's part of the connection's `heldBytes`. */
  #heldBytes = 0;
  #handler: CallHandler | undefined;
  #deadline: Timer | undefined;
  /** The messages of this event loop iteration, coalesced into one write. */
  #writer: ByteWriter | undefined;
  #isFinished = false;
  readonly #ended: EndCall | undefined;

  constructor(
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    connection: ConnectionState,
    logger: Logger,
    ended?: EndCall,
  ) {
    this.#ended = ended;
    this.#stream = stream;
    this.#headers = headers;
    this.#connection = connection;
    this.#logger = logger;
  }

  /** False once the call is finished or lost. */
  get open(): boolean {
    return !this.#isFinished && !this.#stream.closed && !this.#stream.destroyed;
  }

  /** Whether the client set clientv3.WithRequireLeader. */
  get requiresLeader(): boolean {
    return this.#headers['hasleader'] === 'true';
  }

  /** Bytes not yet sent, because of flow control or a full socket. */
  get waitingBytes(): number {
    return this.#stream.writableLength + (this.#writer?.length ?? 0);
  }

  /** Starts delivering the call's events to its handler. */
  serve(handler: CallHandler, clock: Clock, messageBytesMax: number): void {
    this.#handler = handler;
    const reader = new GrpcMessageReader(messageBytesMax);
    const take = (message: Buffer) => {
      if (this.open) {
        handler.message(message);
      }
    };
    this.#stream.on('data', (chunk: Buffer) => {
      if (!this.open) {
        return;
      }
      try {
        reader.push(chunk, take);
      } catch (error) {
        this.#refuse(error);
      }
      if (!this.open) {
        return;
      }
      this.#hold(reader.heldBytes);
      if (this.#connection.heldBytes <= HELD_BYTES_MAX) {
        return;
      }
      this.#end();
      this.#stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    });
    this.#stream.on('end', () => {
      if (!this.open) {
        return;
      }
      if (reader.heldBytes === 0) {
        handler.halfClosed?.();
      } else {
        this.finish({ code: grpcCodes.internal, message: 'the call ended inside a message' });
      }
    });
    this.#stream.on('drain', () => {
      if (this.open) {
        handler.drained?.();
      }
    });
    this.#stream.on('close', () => this.#end());
    this.#armDeadline(clock);
  }

  /**
   * Sends one message of a streaming response.
   * @param sizeBytes an estimate of its size
   */
  send(write: (writer: ByteWriter) => void, sizeBytes = 1024): void {
    if (!this.open) {
      return;
    }
    if (this.#writer === undefined) {
      this.#writer = new ByteWriter(sizeBytes);
      queueMicrotask(() => this.#flush());
    }
    writeGrpcMessage(this.#writer, write);
  }

  /** Sends a unary response and the OK status. */
  reply(write: (writer: ByteWriter) => void): void {
    this.send(write, REPLY_SIZE_HINT_BYTES);
    this.finish(OK);
  }

  finish(status: GrpcStatus): void {
    if (!this.open) {
      return;
    }
    this.#flush();
    this.#end(status.code);
    this.#connection.pings.dataSent();
    const stream = this.#stream;
    // A client that is still sending gets RST_STREAM with NO_ERROR after the status (RFC 9113 §8.1).
    // Node submits trailers in an immediate, and an earlier reset would discard them.
    const stopClient = (): void => {
      if (!stream.readableEnded) {
        setImmediate(() => stream.close());
      }
    };
    if (stream.headersSent) {
      stream.end();
      stream.once('wantTrailers', () => {
        stream.sendTrailers(statusHeaders(status));
        stopClient();
      });
    } else {
      stream.respond({ ...RESPONSE_HEADERS, ...statusHeaders(status) }, { endStream: true, ...NO_DATE });
      stopClient();
    }
  }

  #flush(): void {
    const writer = this.#writer;
    this.#writer = undefined;
    if (writer === undefined || !this.open) {
      return;
    }
    this.#connection.pings.dataSent();
    if (!this.#stream.headersSent) {
      this.#stream.respond(RESPONSE_HEADERS, { waitForTrailers: true, ...NO_DATE });
    }
    this.#stream.write(writer.finish());
  }

  #hold(bytes: number): void {
    this.#connection.heldBytes += bytes - this.#heldBytes;
    this.#heldBytes = bytes;
  }

  #end(code?: number): void {
    if (this.#isFinished) {
      return;
    }
    this.#isFinished = true;
    this.#ended?.(code);
    this.#hold(0);
    this.#deadline?.cancel();
    this.#handler?.closed?.();
  }

  #armDeadline(clock: Clock): void {
    const header = this.#headers['grpc-timeout']?.toString();
    if (header === undefined) {
      return;
    }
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
    } else {
      throw error;
    }
  }
}

function statusHeaders({ code, message }: GrpcStatus): OutgoingHttpHeaders {
  if (message === '') {
    return { 'grpc-status': code };
  }
  return { 'grpc-status': code, 'grpc-message': encodeGrpcStatusText(message) };
}
