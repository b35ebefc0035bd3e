import type { Clock } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';

/** Of each fact, the first so many times are kept, and the latest. */
const TIMES_MAX = 100_000;

/** Something that happened during a run, under the name of its fact: `a write got 500`. */
export interface Observation {
  readonly fact: string;
  /** In a run's record, when it happened last. */
  readonly atMs: number;
}

/** What the lab's clients have seen. */
export class Observations {
  readonly #timesMs = new Map<string, number[]>();
  readonly #clock: Pick<Clock, 'now'>;
  readonly #onNote: () => void;

  constructor(clock: Pick<Clock, 'now'>, onNote: () => void = () => undefined) {
    this.#clock = clock;
    this.#onNote = onNote;
  }

  /** Each fact once, with its latest time. */
  get all(): readonly Observation[] {
    return [...this.#timesMs].map(([fact, timesMs]) => ({ fact, atMs: timesMs.at(-1) ?? 0 }));
  }

  /** Each fact that was seen from this time on, with its first such time. */
  firstFrom(fromMs: number): readonly Observation[] {
    return [...this.#timesMs].flatMap(([fact, timesMs]) => {
      const atMs = timesMs.find((each) => each >= fromMs);
      return atMs === undefined ? [] : [{ fact, atMs }];
    });
  }

  note(fact: string): void {
    const timesMs = getOrInsert(this.#timesMs, fact, () => []);
    if (timesMs.length > TIMES_MAX) {
      timesMs.pop();
    }
    timesMs.push(this.#clock.now());
    this.#onNote();
  }
}
