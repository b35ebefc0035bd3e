import { ByteReader } from '@wherry/formats';
import { encode } from '../../schema/codec.ts';
import { StoreError, storeErrors } from '../../schema/errors.ts';
import { WATCH_WINDOW_BATCHES } from '../../schema/limits.ts';
import type { WatchEvent, WatchRequest } from '../../schema/messages.ts';
import type { WatchEvents } from '../../transport/connection.ts';
import { watchCall, watchOptions, watchRequest, watchResponse } from '../protocol/codecs.ts';
import type { GrpcChannel, OpenCall } from './channel.ts';
import { type CallFailed, kindOf, toStoreError } from './errors.ts';

/**
 * One watch on its own gRPC stream. It reassembles etcd's fragments into whole revisions, and takes a batch's revision
 * from its last event, because the header has the member's revision rather than the watch's.
 */
export class EtcdWatch {
  readonly #events: WatchEvents;
  readonly #call: OpenCall;
  readonly #onEnd: () => void;
  /** Events of a revision that may continue in the next fragment. */
  #held: WatchEvent[] = [];
  #unacknowledged = 0;
  #isEnded = false;

  constructor(channel: GrpcChannel, request: WatchRequest, events: WatchEvents, onEnd: () => void) {
    this.#events = events;
    this.#onEnd = onEnd;
    this.#call = channel.open(
      'Watch/Watch',
      { message: (bytes) => this.#message(bytes), ended: (failure) => this.#ended(failure) },
      { requiresLeader: true },
    );
    const options = encode(watchOptions, { watchId: 0, fragment: true });
    this.#call.send(watchCall, { create: Buffer.concat([encode(watchRequest, request), options]) });
  }

  /** The reader has taken a batch. */
  taken(): void {
    this.#unacknowledged -= 1;
    if (this.#unacknowledged === WATCH_WINDOW_BATCHES - 1) {
      this.#call.resume();
    }
  }

  askProgress(): void {
    if (!this.#isEnded) {
      this.#call.send(watchCall, { progress: {} });
    }
  }

  cancel(): void {
    this.#isEnded = true;
    this.#call.cancel();
  }

  #message(bytes: Buffer): void {
    if (this.#isEnded) {
      return;
    }
    const { created, canceled, compactRevision, cancelReason, revision, events, fragment } = watchResponse.read(
      new ByteReader(bytes),
    );
    if (canceled) {
      this.#call.cancel();
      this.#end(compactRevision > 0 ? new StoreError('compacted', { compactRevision }) : refusal(cancelReason));
    } else if (created) {
      this.#events.created(revision);
    } else if (events.length === 0) {
      this.#deliver(revision, []);
    } else {
      this.#take(events, fragment);
    }
  }

  #take(events: readonly WatchEvent[], fragment: boolean): void {
    const all = this.#held.length === 0 ? events : [...this.#held, ...events];
    const last = all.at(-1)?.kv.modRevision;
    const complete = fragment ? all.filter(({ kv }) => kv.modRevision !== last) : all;
    this.#held = fragment ? all.filter(({ kv }) => kv.modRevision === last) : [];
    const reached = complete.at(-1)?.kv.modRevision;
    if (reached !== undefined) {
      this.#deliver(reached, complete);
    }
  }

  #deliver(revision: WatchEvent['kv']['modRevision'], events: readonly WatchEvent[]): void {
    this.#unacknowledged += 1;
    if (this.#unacknowledged === WATCH_WINDOW_BATCHES) {
      this.#call.pause();
    }
    this.#events.batch({ revision, events, progress: events.length === 0 });
  }

  #ended(failure: CallFailed | undefined): void {
    if (this.#isEnded) {
      return;
    }
    const error = failure === undefined ? new StoreError('connectionLost') : toStoreError(failure);
    // For any other Unavailable error, another member or a later attempt may succeed.
    const isTransient = error.kind !== 'noLeader' && storeErrors[error.kind].grpcCode === storeErrors.noLeader.grpcCode;
    this.#end(isTransient ? new StoreError('connectionLost', { cause: error, detail: error.message }) : error);
  }

  #end(error: StoreError): void {
    this.#isEnded = true;
    this.#onEnd();
    this.#events.ended(error);
  }
}

function refusal(reason: string): StoreError {
  const kind = kindOf(0, reason);
  return kind === 'unexpected' ? new StoreError('invalidArgument', { detail: reason }) : new StoreError(kind);
}
