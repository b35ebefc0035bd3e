import { ByteReader } from '@wherry/formats';
import { NO_MEMBER } from '../../raft/types.ts';
import { storeErrors } from '../../schema/errors.ts';
import {
  CONNECTION_WATCHES_MAX,
  GRPC_CALL_OUT_BYTES_MAX,
  REQUEST_BYTES_MAX,
  WATCHES_MAX,
} from '../../schema/limits.ts';
import type { Revision, WatchBatch, WatchEvent } from '../../schema/messages.ts';
import { WatchStream } from '../../service/watch-stream.ts';
import {
  type WatchCreate,
  type WatchResponse,
  watchCall,
  watchOptions,
  watchRequest,
  watchResponse,
} from '../protocol/codecs.ts';
import type { Call, CallHandler } from './call.ts';
import type { GrpcMethod } from './method.ts';
import type { ServiceParts } from './service-parts.ts';
import { toGrpcStatus } from './status.ts';

/** etcd's InvalidWatchID: no watch, or all watches of the stream. */
const NO_WATCH = -1;
const NO_REVISION = 0 as Revision;
const SMALLEST_KEY = Buffer.from([0]);
/** Approximate encoded size of an event without its key and values. */
const EVENT_OVERHEAD_BYTES = 40;

/**
 * etcd's Watch: many watches on one call, identified by watch ID. Upstream: etcd, server/etcdserver/api/v3rpc/watch.go.
 */
export function watchMethod(parts: ServiceParts): GrpcMethod {
  return (call) => new Watches(call, parts);
}

class Watches implements CallHandler {
  readonly #call: Call;
  readonly #parts: ServiceParts;
  readonly #watches = new Map<number, WatchStream>();
  #nextId = 0;
  #progressAsked = false;

  constructor(call: Call, parts: ServiceParts) {
    this.#call = call;
    this.#parts = parts;
    parts.watches.add(this);
  }

  message(bytes: Buffer): void {
    const { create, cancel, progress } = watchCall.read(new ByteReader(bytes));
    if (create !== undefined) {
      const request = watchRequest.read(new ByteReader(create));
      this.#create({ ...request, ...watchOptions.read(new ByteReader(create)) });
    } else if (cancel !== undefined) {
      this.#cancel(cancel.watchId);
    } else if (progress !== undefined) {
      this.#progressAsked = true;
      this.#answerProgress();
    }
  }

  drained(): void {
    for (const watch of this.#watches.values()) {
      watch.pump();
    }
  }

  closed(): void {
    this.#parts.watches.delete(this);
    for (const watch of this.#watches.values()) {
      watch.close();
    }
    this.#watches.clear();
  }

  /** The member has been without a leader for too long. */
  leaderLost(): void {
    if (this.#call.requiresLeader) {
      this.#call.finish(toGrpcStatus({ refused: 'noLeader' }));
    }
  }

  #create(request: WatchCreate): void {
    const problem = this.#validate(request);
    if (problem !== undefined) {
      this.#send({ watchId: NO_WATCH, created: true, canceled: true, cancelReason: problem });
      return;
    }
    const id = request.watchId === 0 ? this.#freeId() : request.watchId;
    this.#send({ watchId: id, created: true });
    const key = request.key.length === 0 ? SMALLEST_KEY : request.key;
    const watch = new WatchStream(
      this.#parts.replica,
      this.#parts.clock,
      { ...request, key },
      {
        batch: (batch) => this.#batch(id, request.fragment, batch),
        refused: (refusal) => {
          this.#watches.delete(id);
          const { compactRevision = 0 } = refusal;
          // As in etcd, a compacted watch reports only the compact revision: no reason and no header revision.
          const details =
            compactRevision === 0
              ? { cancelReason: storeErrors[refusal.refused].message }
              : { compactRevision, revision: NO_REVISION };
          this.#send({ watchId: id, canceled: true, ...details });
        },
        mayBatch: () => this.#call.waitingBytes <= GRPC_CALL_OUT_BYTES_MAX,
        current: () => this.#answerProgress(),
      },
      // No batch window: HTTP/2 provides the flow control.
      Number.POSITIVE_INFINITY,
    );
    this.#watches.set(id, watch);
  }

  #validate({ key, rangeEnd, startRevision = 0, watchId }: WatchCreate): string | undefined {
    if (startRevision < 0) {
      return storeErrors.compacted.message;
    }
    if (this.#watches.has(watchId) && watchId !== 0) {
      return 'mvcc: duplicate watch ID provided on the WatchStream';
    }
    const memberWatches = this.#parts.replica.mvcc.watches.size;
    if (this.#watches.size >= CONNECTION_WATCHES_MAX || memberWatches >= WATCHES_MAX) {
      return storeErrors.tooManyRequests.message;
    }
    const start = key.length === 0 ? SMALLEST_KEY : (key as Buffer);
    const toTheEnd = rangeEnd?.length === 1 && rangeEnd[0] === 0;
    if (rangeEnd === undefined || rangeEnd.length === 0 || toTheEnd) {
      return undefined;
    }
    return start.compare(rangeEnd as Buffer) < 0 ? undefined : 'mvcc: watcher range is empty';
  }

  #cancel(id: number): void {
    const watch = this.#watches.get(id);
    if (watch === undefined) {
      return;
    }
    watch.close();
    this.#watches.delete(id);
    this.#send({ watchId: id, canceled: true });
  }

  #freeId(): number {
    while (this.#watches.has(this.#nextId)) {
      this.#nextId++;
    }
    return this.#nextId++;
  }

  #batch(watchId: number, fragment: boolean, { revision, events }: WatchBatch): void {
    if (!fragment) {
      this.#send({ watchId, revision, events });
    } else {
      const parts = fragments(events);
      for (const [i, part] of parts.entries()) {
        this.#send({ watchId, revision, events: part, fragment: i < parts.length - 1 });
      }
    }
  }

  /** Answers a progress request, once for the stream, when every watch has reached the current revision. */
  #answerProgress(): void {
    if (!this.#progressAsked) {
      return;
    }
    for (const watch of this.#watches.values()) {
      if (!watch.current) {
        return;
      }
    }
    this.#progressAsked = false;
    this.#send({ watchId: NO_WATCH });
  }

  #send(answer: Partial<WatchResponse> & { readonly watchId: number }): void {
    const response: WatchResponse = {
      revision: this.#parts.replica.mvcc.revision,
      created: false,
      canceled: false,
      compactRevision: 0,
      cancelReason: '',
      fragment: false,
      events: [],
      ...answer,
    };
    this.#call.send((writer) => watchResponse.write(writer, response, this.#parts.context()));
  }
}

/** Splits events into one or more fragments of about `bytesMax`. */
export function fragments(events: readonly WatchEvent[], bytesMax = REQUEST_BYTES_MAX): (readonly WatchEvent[])[] {
  const parts: WatchEvent[][] = [[]];
  let sizeBytes = 0;
  for (const event of events) {
    const { kv, prevKv } = event;
    const bytes = EVENT_OVERHEAD_BYTES + kv.key.length + kv.value.length + (prevKv?.value.length ?? 0);
    if (sizeBytes > 0 && sizeBytes + bytes > bytesMax) {
      parts.push([]);
      sizeBytes = 0;
    }
    parts.at(-1)?.push(event);
    sizeBytes += bytes;
  }
  return parts;
}

/** Whether the call requires a leader and there is none. */
export function lacksLeader(call: Call, { replica }: Pick<ServiceParts, 'replica'>): boolean {
  return call.requiresLeader && replica.raft.leader === NO_MEMBER;
}
