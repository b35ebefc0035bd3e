// When a pod's status is sent again, after its write has failed or another client has changed it.
// Upstream: pkg/kubelet/status/status_manager.go, syncBatch.
import { StatusError } from '@wherry/api';
import type { WorkQueue } from '@wherry/client';
import { type Clock, declareWait, type Logger, logWait } from '@wherry/daemon';
import { getOrInsert, rethrowBrokenInvariant } from '@wherry/formats';

export interface StatusRetries {
  /** A pod of the node has a new status. */
  changed(nodeName: string): void;
  /** @throws the error, to leave the retry to the back-off of the queue */
  failed(uid: string, nodeName: string, error: unknown): void;
  overwritten(uid: string): void;
  forget(uid: string, nodeName: string): void;
}

export type StatusRetriesClass = new (queue: WorkQueue, clock: Clock, logger: Logger) => StatusRetries;

const STATUS_SYNC = declareWait({
  id: 'pod-status-sync',
  kind: 'period',
  awaits: 'api',
  reason: "until the kubelet's next sync of its pods' statuses",
  ms: 10_000,
  upstream: { source: 'pkg/kubelet/status/status_manager.go, syncPeriod', length: '10 s' },
  standing: { kind: 'unchecked', why: 'The phase of this timer is left to chance, and no experiment measures it.' },
});

/** A status waits for the sync of all statuses, every ten seconds. One that failed also goes out with any new one. */
export class PeriodicRetries implements StatusRetries {
  readonly #queue: WorkQueue;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #startedAtMs: number;
  /** The latest sync that the log has announced. */
  #nextSyncMs = Number.NEGATIVE_INFINITY;
  /** The failures are kept by node, since hollow nodes share one status manager. */
  readonly #failed = new Map<string, Set<string>>();

  constructor(queue: WorkQueue, clock: Clock, logger: Logger) {
    this.#queue = queue;
    this.#clock = clock;
    this.#logger = logger;
    this.#startedAtMs = clock.monotonicMs();
  }

  changed(nodeName: string): void {
    for (const uid of this.#failed.get(nodeName) ?? []) {
      this.#queue.add(uid);
    }
    this.#failed.delete(nodeName);
  }

  failed(uid: string, nodeName: string, error: unknown): void {
    rethrowBrokenInvariant(error);
    // Upstream reads the pod before each write, so that is what fails there when no server answers.
    const message = error instanceof StatusError ? 'Failed to update status for pod' : 'Failed to get status for pod';
    this.#logger.warn({ err: error, podUid: uid }, message);
    getOrInsert(this.#failed, nodeName, () => new Set()).add(uid);
    this.#addAtNextSync(uid);
  }

  overwritten(uid: string): void {
    this.#addAtNextSync(uid);
  }

  forget(uid: string, nodeName: string): void {
    this.#failed.get(nodeName)?.delete(uid);
  }

  #addAtNextSync(uid: string): void {
    const nowMs = this.#clock.monotonicMs();
    const sinceSyncMs = (nowMs - this.#startedAtMs) % STATUS_SYNC.ms;
    const leftMs = STATUS_SYNC.ms - sinceSyncMs;
    this.#queue.addAfter(uid, leftMs);
    if (nowMs > this.#nextSyncMs) {
      this.#nextSyncMs = nowMs + leftMs;
      logWait(this.#logger, { ...STATUS_SYNC, leftMs });
    }
  }
}

/** Minimum delay before another client's change of our fields is reverted. */
const REVERT_DELAY_MS = 50;

/** The mitigation `quick-status-retry`: each pod's write is retried with a back-off of its own. */
export class QuickRetries implements StatusRetries {
  readonly #queue: WorkQueue;

  constructor(queue: WorkQueue) {
    this.#queue = queue;
  }

  changed(): void {}

  failed(_uid: string, _nodeName: string, error: unknown): void {
    throw error;
  }

  overwritten(uid: string): void {
    this.#queue.addAfter(uid, REVERT_DELAY_MS);
  }

  forget(): void {}
}
