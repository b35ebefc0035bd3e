import type { Clock } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';

/** For each fact, this many of the earliest times are kept, and also the latest time. */
const TIMES_MAX = 100_000;

/** Something that happened during a run, under the name of its fact: `a write got 500`. */
export interface Observation {
  readonly fact: string;
  /** In a run's record, this is the last time at which the fact was observed. */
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

  /** Lists each fact once, with its latest time. */
  get all(): readonly Observation[] {
    return [...this.#timesMs].map(([fact, timesMs]) => ({ fact, atMs: timesMs.at(-1) ?? 0 }));
  }

  /** Lists each fact that was seen at or after `fromMs`, with its first such time. */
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
