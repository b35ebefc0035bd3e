import type { Clock } from '@wherry/daemon';

/** Something that happened during a run, under the name of its fact: `a write got 500`. */
export interface Observation {
  readonly fact: string;
  /** When it happened last. */
  readonly atMs: number;
}

/** What the lab's clients have seen. It keeps one entry for each fact. */
export class Observations {
  readonly #lastMs = new Map<string, number>();
  readonly #clock: Pick<Clock, 'now'>;
  readonly #onNote: () => void;

  constructor(clock: Pick<Clock, 'now'>, onNote: () => void = () => undefined) {
    this.#clock = clock;
    this.#onNote = onNote;
  }

  get all(): readonly Observation[] {
    return [...this.#lastMs].map(([fact, atMs]) => ({ fact, atMs }));
  }

  note(fact: string): void {
    this.#lastMs.set(fact, this.#clock.now());
    this.#onNote();
  }
}
