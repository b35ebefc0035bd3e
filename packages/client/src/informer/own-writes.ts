import type { ApiObject } from '@wherry/api';
import { type Clock, declareWait, type Logger, logWait } from '@wherry/daemon';
import type { Informer } from './informer.ts';

type Expectation =
  | { readonly kind: 'version'; readonly informer: Informer<ApiObject>; readonly resourceVersion: bigint }
  | {
      readonly kind: 'deletion' | 'removal';
      readonly informer: Informer<ApiObject>;
      readonly key: string;
      readonly uid: string;
    };

interface Owner {
  pending: Expectation[];
  deadlineMs: number;
  /** `settled` returned false, so the key must be requeued. */
  waiting: boolean;
}

/**
 * How long a worker waits for its caches to show a write before it plans anyway and may repeat the write: upstream's
 * ExpectationsTimeout. It is long because an overloaded cache can lag for half a minute, and repeated writes add load.
 */
const EXPECTATIONS_TIMEOUT = declareWait({
  id: 'expectations-timeout',
  kind: 'delay',
  reason: 'a controller waited to see its own writes',
  ms: 300_000,
  upstream: {
    source: 'pkg/controller/controller_utils.go, ExpectationsTimeout',
    length:
      '5 min. ReplicaSets, DaemonSets, StatefulSets, Jobs and autoscalers wait without a limit for what they have created or updated (the gates StaleControllerConsistency…)',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry plans again after five minutes by itself, and writes no status meanwhile. Upstream goes on writing the status, and plans again at the first event after five minutes. A controller without the limit logs its stale cache once in five minutes, and upstream at each retry.',
  },
});

/**
 * Tracks the writes that a worker has made and its informers have not shown yet; it replaces upstream's
 * ControllerExpectations. A plan made from such stale caches would repeat the writes. So a worker checks `settled`
 * first, and its key is requeued once the caches have caught up.
 */
export class OwnWrites {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #requeue: (ownerKey: string) => void;
  readonly #hasNoLimit: boolean;
  readonly #owners = new Map<string, Owner>();
  readonly #followed = new Set<Informer<ApiObject>>();

  /** @param hasNoLimit as with upstream's ConsistencyStore, only the wait for a deletion runs out */
  constructor(clock: Clock, logger: Logger, requeue: (ownerKey: string) => void, hasNoLimit = false) {
    this.#hasNoLimit = hasNoLimit;
    this.#clock = clock;
    this.#logger = logger;
    this.#requeue = requeue;
  }

  /** Records that the owner's worker created or updated an object of `informer`'s resource. */
  wrote<T extends ApiObject>(ownerKey: string, informer: Informer<T>, resourceVersion: string | undefined): void {
    if (resourceVersion === undefined || resourceVersion === '') {
      return;
    }
    const version = BigInt(resourceVersion);
    if (informer.resourceVersion >= version) {
      return;
    }
    this.#expect(ownerKey, { kind: 'version', informer, resourceVersion: version });
  }

  /** Records a deletion, which is settled once the cache shows the object gone or terminating. */
  deleted<T extends ApiObject>(ownerKey: string, informer: Informer<T>, objectKey: string, uid: string): void {
    const expectation: Expectation = { kind: 'deletion', informer, key: objectKey, uid };
    if (!isObserved(expectation)) {
      this.#expect(ownerKey, expectation);
    }
  }

  /**
   * Records a write that removed a terminating object by taking its last finalizer. The response has the previous
   * resourceVersion, so it is settled only once the cache shows the object gone.
   */
  removed<T extends ApiObject>(ownerKey: string, informer: Informer<T>, objectKey: string, uid: string): void {
    const expectation: Expectation = { kind: 'removal', informer, key: objectKey, uid };
    if (!isObserved(expectation)) {
      this.#expect(ownerKey, expectation);
    }
  }

  /** Whether the caches show all of the owner's writes. If not, the key is requeued when they do. */
  settled(ownerKey: string): boolean {
    const owner = this.#owners.get(ownerKey);
    if (owner === undefined) {
      return true;
    }
    owner.pending = owner.pending.filter((expectation) => !isObserved(expectation));
    if (owner.pending.length === 0) {
      this.#owners.delete(ownerKey);
      return true;
    }
    const isLate = this.#clock.monotonicMs() >= owner.deadlineMs;
    const unseen = this.#hasNoLimit ? owner.pending.findLast((each) => each.kind === 'version') : undefined;
    if (isLate && unseen !== undefined) {
      const err = `read version: ${unseen.informer.resourceVersion} is not as new as written version: ${unseen.resourceVersion}`;
      this.#logger.warn({ key: ownerKey, err }, 'Unhandled Error');
      owner.deadlineMs = this.#clock.monotonicMs() + EXPECTATIONS_TIMEOUT.ms;
    } else if (isLate) {
      this.#logger.warn(
        { key: ownerKey, lagMs: EXPECTATIONS_TIMEOUT.ms },
        'cache has not shown our own writes, planning anyway',
      );
      logWait(this.#logger, { ...EXPECTATIONS_TIMEOUT, key: ownerKey });
      this.#owners.delete(ownerKey);
      return true;
    }
    if (!owner.waiting) {
      owner.waiting = true;
      this.#clock.setTimer(owner.deadlineMs - this.#clock.monotonicMs(), () => this.#wake(ownerKey, owner));
    }
    return false;
  }

  /** Drops the expectations of a deleted owner. */
  forget(ownerKey: string): void {
    this.#owners.delete(ownerKey);
  }

  #expect(ownerKey: string, expectation: Expectation): void {
    this.#follow(expectation.informer);
    const owner = this.#owners.get(ownerKey) ?? { pending: [], deadlineMs: 0, waiting: false };
    owner.pending.push(expectation);
    owner.deadlineMs = this.#clock.monotonicMs() + EXPECTATIONS_TIMEOUT.ms;
    this.#owners.set(ownerKey, owner);
  }

  #follow(informer: Informer<ApiObject>): void {
    if (this.#followed.has(informer)) {
      return;
    }
    this.#followed.add(informer);
    informer.onProgress(() => {
      for (const [ownerKey, owner] of this.#owners) {
        if (owner.waiting && owner.pending.every(isObserved)) {
          this.#wake(ownerKey, owner);
        }
      }
    });
  }

  #wake(ownerKey: string, owner: Owner): void {
    if (!owner.waiting || this.#owners.get(ownerKey) !== owner) {
      return;
    }
    owner.waiting = false;
    this.#requeue(ownerKey);
  }
}

function isObserved(expectation: Expectation): boolean {
  if (expectation.kind === 'version') {
    return expectation.informer.resourceVersion >= expectation.resourceVersion;
  }
  const metadata = expectation.informer.get(expectation.key)?.metadata;
  if (metadata?.uid !== expectation.uid) {
    return true;
  }
  return expectation.kind === 'deletion' && metadata.deletionTimestamp !== undefined;
}
