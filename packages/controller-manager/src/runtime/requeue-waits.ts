import type { Outcome } from '@wherry/client';
import type { Clock, Wait } from '@wherry/daemon';

/** Deadlines that follow from the API's timestamps, which are whole seconds, count as equal within this. */
const SAME_DEADLINE_MS = 1_100;
/** A timer may fire this much early. */
const EARLY_MS = 50;

interface Requeue {
  readonly name: NonNullable<Outcome['waitsFor']>;
  readonly startedMs: number;
  readonly dueMs: number;
  readonly causes: readonly string[] | undefined;
}

/** What each requeued key of a controller waits for. It is logged only if the reconcile after it writes something. */
export class RequeueWaits {
  readonly #clock: Clock;
  readonly #requeues = new Map<string, Requeue>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call it after each reconcile that has succeeded. A key that is requeued for the same deadline keeps its start. */
  note(key: string, outcome: Outcome | undefined, causes: readonly string[] | undefined): void {
    const { requeueAfterMs, waitsFor: name } = outcome ?? {};
    if (requeueAfterMs === undefined || name === undefined) {
      this.#requeues.delete(key);
      return;
    }
    const nowMs = this.#clock.monotonicMs();
    const dueMs = nowMs + requeueAfterMs;
    const known = this.#requeues.get(key);
    const isSame = known !== undefined && known.name.id === name.id && Math.abs(known.dueMs - dueMs) < SAME_DEADLINE_MS;
    if (isSame && known.dueMs > nowMs - EARLY_MS && name.kind === 'delay') {
      this.#requeues.set(key, { ...known, dueMs: Math.min(known.dueMs, dueMs) });
      return;
    }
    const startedMs = name.ms === undefined ? nowMs : Math.min(nowMs, dueMs - name.ms);
    this.#requeues.set(key, { name, startedMs, dueMs, causes });
  }

  /** The key's wait, if it is over. It is given only once. */
  takeExpired(key: string): Wait | undefined {
    const requeue = this.#requeues.get(key);
    const leftMs = (requeue?.dueMs ?? 0) - this.#clock.monotonicMs();
    if (requeue === undefined || leftMs > EARLY_MS) {
      return undefined;
    }
    this.#requeues.delete(key);
    const { name, startedMs, dueMs, causes } = requeue;
    return { ...name, ms: dueMs - startedMs, leftMs: Math.min(0, leftMs), causes };
  }
}
