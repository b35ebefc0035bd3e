// Tells a slow start from one that is stuck. It reads no clock and no file.
import type { ProcessActivity } from '@wherry/clusters/home';

/** A longer time between two samples means that this process itself did not run, so it says nothing about the others. */
const GAP_MS_MAX = 2_000;
/** Once this many messages and details have been seen, no further one counts as new. */
const SEEN_MAX = 20_000;

export interface DaemonSample extends ProcessActivity {
  readonly name: string;
  /** What it has logged since the previous sample. */
  readonly logged: readonly { readonly message: string; readonly isWarning: boolean }[];
}

/**
 * Measures the time without progress. It starts again from zero when
 * - the awaited condition reports a new detail, such as one more Ready node;
 * - a daemon logs a new message, where words with digits (times, addresses, counters) do not make it new;
 * - a daemon is paused but has run since the previous sample, as under a CPU limiter.
 *
 * It stands still while a daemon runs or waits for a core or the disk, unless that daemon is repeating a warning. The
 * use of CPU time alone is no progress, since idle daemons and retries use some too.
 */
export class ProgressMeter {
  readonly #seen = new Set<string>();
  readonly #cpuTimes = new Map<string, string>();
  #sampledMs = 0;
  idleMs = 0;

  /**
   * @param elapsedMs since the wait began
   * @returns the daemons that are making progress
   */
  sample(elapsedMs: number, detail: string, daemons: readonly DaemonSample[]): readonly string[] {
    let hasNews = detail !== '' && this.#remember(detail);
    const working: string[] = [];
    for (const { name, state, cpuTime, logged } of daemons) {
      let hasNewMessage = false;
      for (const { message } of logged) {
        if (this.#remember(`${name} ${withoutNumbers(message)}`)) {
          hasNewMessage = true;
        }
      }
      const isRepeating = logged.some(({ isWarning }) => isWarning) && !hasNewMessage;
      const hasRun = cpuTime !== (this.#cpuTimes.get(name) ?? cpuTime);
      this.#cpuTimes.set(name, cpuTime);
      const advanced = hasNewMessage || (state === 'paused' && hasRun && !isRepeating);
      if (advanced || (state === 'busy' && !isRepeating)) {
        working.push(name);
      }
      hasNews ||= advanced;
    }
    if (hasNews) {
      this.idleMs = 0;
    } else if (working.length === 0) {
      this.idleMs += Math.min(elapsedMs - this.#sampledMs, GAP_MS_MAX);
    }
    this.#sampledMs = elapsedMs;
    return working;
  }

  /** @returns whether the text is new */
  #remember(text: string): boolean {
    if (this.#seen.has(text) || this.#seen.size >= SEEN_MAX) {
      return false;
    }
    this.#seen.add(text);
    return true;
  }
}

const withoutNumbers = (text: string): string => text.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
