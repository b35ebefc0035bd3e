import { type DueAction, PROMPTLY_MS } from './due-actions/due-action.ts';

/** A work queue retries a key after 5 ms, and doubles that with each failure up to 1,000 s. */
const BACKOFF_MS = 5;
const BACKOFF_MS_MAX = 1_000_000;
/** A Job's queue and the scheduler's begin at a second. */
const SLOW_BACKOFF_MS_MAX = 60_000;

/** These controllers act on each event, and wait for no period. */
const eventDriven = new Set([
  'replicaset-controller',
  'deployment-controller',
  'statefulset-controller',
  'daemon-set-controller',
  'job-controller',
  'cronjob-controller',
  'ttl-after-finished-controller',
  'endpointslice-controller',
  'disruption-controller',
  'pvc-protection-controller',
]);
/**
 * Until the first fault, such a controller has missed an event if it has work to do and sends no request for this long.
 * With the usual deadline, a later event would often make up for that.
 */
const IDLE_MS_MAX = 2_000;

/** Tells how long each due action has been open, without the time in which its daemon could not do it. */
export class Deadlines {
  /** The keys are the texts of the due actions. */
  #openSinceMs = new Map<string, number>();
  /** The keys are the authors. */
  readonly #backoffs = new Map<string, { readonly failures: number; readonly untilMs: number }>();
  /** The keys are the authors. */
  readonly #requests = new Map<string, { open: number; endedMs: number }>();
  #hasHadFault = false;

  /** From now on, a daemon may also be waiting for a timeout. */
  faultBegan(): void {
    this.#hasHadFault = true;
  }

  /** @returns what to call when the request has ended */
  requestBegan(author: string): (nowMs: number) => void {
    const requests = this.#requests.get(author) ?? { open: 0, endedMs: 0 };
    this.#requests.set(author, requests);
    requests.open++;
    return (nowMs) => {
      requests.open--;
      requests.endedMs = nowMs;
    };
  }

  /** Any of the author's keys may have had all its recent failures, and then waits for that long. */
  requestFailed(author: string, nowMs: number): void {
    const last = this.#backoffs.get(author);
    const failures = last !== undefined && nowMs <= last.untilMs ? last.failures + 1 : 1;
    const slowMs = Math.min(SLOW_BACKOFF_MS_MAX, 1000 * 2 ** (failures - 1));
    const backoffMs = Math.max(slowMs, Math.min(BACKOFF_MS_MAX, BACKOFF_MS * 2 ** (failures - 1)));
    this.#backoffs.set(author, { failures, untilMs: nowMs + backoffMs });
  }

  /**
   * @param dueActions all whose time runs now. The time of any other begins anew when it is next given.
   * @returns those that are overdue
   */
  overdue(dueActions: readonly DueAction[], nowMs: number): readonly DueAction[] {
    this.#openSinceMs = new Map(dueActions.map(({ text }) => [text, this.#openSinceMs.get(text) ?? nowMs]));
    return dueActions.filter(({ text, author, withinMs }) => {
      const sinceMs = Math.max(this.#openSinceMs.get(text) ?? nowMs, this.#backoffs.get(author)?.untilMs ?? 0);
      if (nowMs - sinceMs > withinMs) {
        return true;
      }
      const { open = 0, endedMs = 0 } = this.#requests.get(author) ?? {};
      if (this.#hasHadFault || !eventDriven.has(author) || open > 0) {
        return false;
      }
      const idleMs = nowMs - Math.max(sinceMs, endedMs);
      return idleMs > withinMs - PROMPTLY_MS + IDLE_MS_MAX;
    });
  }
}
