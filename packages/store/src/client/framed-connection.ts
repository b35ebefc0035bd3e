import { ByteReader, ByteWriter } from '@wherry/formats';
import { encode, NO_HEADER_FIELDS } from '../schema/codec.ts';
import { StoreError, type StoreErrorKind, storeErrors } from '../schema/errors.ts';
import { beginFrame, endFrame, FrameReader, requests, responses } from '../schema/frames.ts';
import {
  leaderRequest,
  nothing,
  statusResponse,
  watchBatch,
  watchRequest,
  wireError,
} from '../schema/lease-watch-codecs.ts';
import { RESPONSE_BYTES_MAX, WATCH_WINDOW_BATCHES } from '../schema/limits.ts';
import type { MemberId, StatusResponse, WatchRequest } from '../schema/messages.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import type { StoreConnection, WatchEvents } from '../transport/connection.ts';
import type { Method } from '../transport/methods.ts';
import { Pending } from '../transport/pending.ts';
import { checkRequestSize } from '../transport/request-size.ts';

/** A response may be a little larger than its values. */
const FRAME_BYTES_MAX = RESPONSE_BYTES_MAX * 2;
/** Acknowledged together. One at a time, every event cost both sides a system call and the store a wake-up. */
const ACKNOWLEDGED_BATCHES = WATCH_WINDOW_BATCHES / 4;

interface OpenWatch {
  readonly events: WatchEvents;
  /** Batches that the reader has taken and that are not acknowledged yet. */
  taken: number;
}

interface PendingCall {
  resolve(payload: Buffer): void;
  reject(error: unknown): void;
}

/** The long poll for a new leader. */
const leader: Method<{ readonly not: number }, StatusResponse> = {
  kind: requests.leader,
  path: '',
  request: leaderRequest,
  response: statusResponse,
  repeatable: true,
};

/** A connection to a member of this store over the framed protocol. */
export class FramedConnection implements StoreConnection {
  readonly endpoint: string;
  /** Each attempt is a long poll, so a few failed ones mean that there is no leader. */
  readonly followerFromAttempt = 3;
  readonly #stream: ByteStream;
  readonly #calls = new Pending<PendingCall>();
  readonly #watches = new Map<number, OpenWatch>();
  readonly #onClose: () => void;
  readonly #onGoAway: (() => void) | undefined;
  #writer: ByteWriter | undefined;
  #lastId = 0;
  #retired = false;
  #isGoingAway = false;
  #failure: StoreError | undefined;
  #received = 0;

  constructor(endpoint: string, stream: ByteStream, onClose: () => void, onGoAway?: () => void) {
    this.endpoint = endpoint;
    this.#stream = stream;
    this.#onClose = onClose;
    this.#onGoAway = onGoAway;
    const frames = new FrameReader(FRAME_BYTES_MAX, (kind, id, payload) => this.#frame(kind, id, payload));
    stream.on('data', (chunk: Buffer) => {
      this.#received += 1;
      try {
        frames.push(chunk);
      } catch (error) {
        this.close(error);
      }
    });
    stream.on('error', (error) => this.close(error));
    stream.on('close', () => this.close(undefined));
  }

  get closed(): boolean {
    return this.#failure !== undefined || this.#isGoingAway;
  }

  get received(): number {
    return this.#received;
  }

  ping(): void {
    const id = this.#nextId();
    // Any response counts as a sign of life. A failed connection is reported through its other calls.
    this.#calls.set(id, { resolve: () => undefined, reject: () => undefined });
    this.#send(requests.status, id, (writer) => writer.bytes(encode(nothing, {})));
  }

  /** Buffers in the response are views into the received data. */
  call<Q, A>(method: Method<Q, A>, request: Q, signal: AbortSignal): Promise<A> {
    return new Promise((resolve, reject) => {
      if (this.closed || signal.aborted) {
        // This request was never sent, so its outcome is known.
        reject(signal.aborted ? signal.reason : new StoreError('unavailable', { cause: this.#failure }));
        return;
      }
      const id = this.#nextId();
      this.#send(method.kind, id, (writer) => {
        const start = writer.length;
        method.request.write(writer, request, NO_HEADER_FIELDS);
        checkRequestSize(writer.length - start);
      });
      const abort = () => {
        this.#calls.take(id);
        reject(signal.reason);
      };
      const done = () => signal.removeEventListener('abort', abort);
      this.#calls.set(id, {
        resolve: (payload) => {
          done();
          resolve(method.response.read(new ByteReader(payload)));
        },
        reject: (error) => {
          done();
          reject(error);
        },
      });
      signal.addEventListener('abort', abort, { once: true });
    });
  }

  leader(not: MemberId, signal: AbortSignal): Promise<StatusResponse> {
    // A bigint ID cannot belong to a member of this store.
    return this.call(leader, { not: typeof not === 'number' ? not : 0 }, signal);
  }

  watch(request: WatchRequest, events: WatchEvents): number {
    const id = this.#nextId();
    if (this.#failure !== undefined) {
      events.ended(this.#failure);
      return id;
    }
    this.#watches.set(id, { events, taken: 0 });
    this.#send(requests.watch, id, (writer) => writer.bytes(encode(watchRequest, request)));
    return id;
  }

  watchTaken(id: number): void {
    const watch = this.#watches.get(id);
    if (watch === undefined || ++watch.taken < ACKNOWLEDGED_BATCHES) {
      return;
    }
    for (; watch.taken > 0; watch.taken--) {
      this.#send(requests.watchTaken, id);
    }
  }

  watchProgress(id: number): void {
    if (this.#watches.has(id)) {
      this.#send(requests.watchProgress, id);
    }
  }

  watchCancel(id: number): void {
    if (!this.#watches.delete(id)) {
      return;
    }
    this.#send(requests.watchCancel, id);
    this.#closeIfIdle();
  }

  close(cause: unknown): void {
    if (this.#failure !== undefined) {
      return;
    }
    this.#failure = new StoreError('connectionLost', { cause, detail: this.endpoint });
    this.#stream.destroy();
    const calls = this.#calls.takeAll();
    const watches = [...this.#watches.values()];
    this.#watches.clear();
    for (const call of calls) {
      call.reject(this.#failure);
    }
    for (const watch of watches) {
      watch.events.ended(this.#failure);
    }
    this.#onClose();
  }

  retire(): void {
    if (this.#retired) {
      return;
    }
    this.#retired = true;
    const moved = new StoreError('connectionLost', { detail: `${this.endpoint} does not lead any more` });
    for (const [id, watch] of [...this.#watches]) {
      this.watchCancel(id);
      watch.events.ended(moved);
    }
    this.#closeIfIdle();
  }

  #closeIfIdle(): void {
    if (this.#retired && this.#calls.size === 0 && this.#watches.size === 0) {
      this.close(undefined);
    }
  }

  #nextId(): number {
    this.#lastId = this.#lastId >= 0xffff_ffff ? 1 : this.#lastId + 1;
    return this.#lastId;
  }

  #send(kind: number, id: number, write?: (writer: ByteWriter) => void): void {
    if (this.#writer === undefined) {
      this.#writer = new ByteWriter(1024);
      queueMicrotask(() => this.#flush());
    }
    const start = beginFrame(this.#writer, kind, id);
    try {
      write?.(this.#writer);
    } catch (error) {
      // Remove the partial frame, because other requests share the buffer.
      this.#writer.truncate(start);
      throw error;
    }
    endFrame(this.#writer, start);
  }

  #flush(): void {
    const writer = this.#writer;
    this.#writer = undefined;
    if (writer !== undefined && this.#failure === undefined) {
      this.#stream.write(writer.finish());
    }
  }

  #frame(kind: number, id: number, payload: Buffer): void {
    const watch = this.#watches.get(id)?.events;
    if (kind === responses.ok) {
      this.#calls.take(id)?.resolve(payload);
    } else if (kind === responses.error) {
      const error = readError(payload);
      this.#watches.delete(id);
      this.#calls.take(id)?.reject(error);
      watch?.ended(error);
    } else if (kind === responses.watchCreated || kind === responses.watchBatch) {
      const batch = watchBatch.read(new ByteReader(payload));
      if (kind === responses.watchCreated) {
        watch?.created(batch.revision);
      } else {
        watch?.batch(batch);
      }
    } else if (kind === responses.goAway) {
      // The connection stays open even without a watch. It stands for upstream's connections of all resources, and
      // every member has the watches of some.
      this.#isGoingAway = true;
      this.#onGoAway?.();
    }
    this.#closeIfIdle();
  }
}

function readError(payload: Buffer): StoreError {
  const { kind, detail, compactRevision } = wireError.read(new ByteReader(payload));
  const details = {
    ...(detail === undefined ? {} : { detail }),
    ...(compactRevision === undefined ? {} : { compactRevision }),
  };
  if (!Object.hasOwn(storeErrors, kind)) {
    return new StoreError('unavailable', { detail: `unknown error "${kind}"` });
  }
  return new StoreError(kind as StoreErrorKind, details);
}
