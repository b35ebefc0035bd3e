import type { Duty } from './duties/duty.ts';

/** A work queue retries a key after 5 ms, and doubles that with each failure up to 1,000 s. */
const BACKOFF_MS = 5;
const BACKOFF_MS_MAX = 1_000_000;
/** A Job's queue and the scheduler's begin at a second. */
const SLOW_BACKOFF_MS_MAX = 60_000;

/** Tells how long each duty has been open, without the time in which its daemon could not do it. */
export class Deadlines {
  /** By the duty's text. */
  #openSinceMs = new Map<string, number>();
  /** By author. */
  readonly #backoffs = new Map<string, { readonly failures: number; readonly untilMs: number }>();

  /** Any of the author's keys may have had all its recent failures, and then waits for that long. */
  requestFailed(author: string, nowMs: number): void {
    const last = this.#backoffs.get(author);
    const failures = last !== undefined && nowMs <= last.untilMs ? last.failures + 1 : 1;
    const slowMs = Math.min(SLOW_BACKOFF_MS_MAX, 1000 * 2 ** (failures - 1));
    const backoffMs = Math.max(slowMs, Math.min(BACKOFF_MS_MAX, BACKOFF_MS * 2 ** (failures - 1)));
    this.#backoffs.set(author, { failures, untilMs: nowMs + backoffMs });
  }

  /**
   * @param duties all whose time runs now. The time of any other begins anew when it is next given.
   * @returns those that are overdue
   */
  overdue(duties: readonly Duty[], nowMs: number): readonly Duty[] {
    this.#openSinceMs = new Map(duties.map(({ text }) => [text, this.#openSinceMs.get(text) ?? nowMs]));
    return duties.filter(({ text, author, withinMs }) => {
      const sinceMs = Math.max(this.#openSinceMs.get(text) ?? nowMs, this.#backoffs.get(author)?.untilMs ?? 0);
      return nowMs - sinceMs > withinMs;
    });
  }
}
