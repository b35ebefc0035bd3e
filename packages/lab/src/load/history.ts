import type { ConfigMap } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import type { Operation } from '../linearizability/model.ts';

/** One version of a counter: its value, and the resourceVersion at which it was written. */
export interface Version {
  readonly number: number;
  readonly revision: string;
}

/** The version of an object that does not exist. A create is a write that expects it. */
export const ABSENT: Version = { number: -1, revision: '' };

export type Request =
  { readonly kind: 'read' } | { readonly kind: 'write'; readonly number: number; readonly ifRevision: string };

export type CounterOperation = Operation<Request, Version>;

/** About 40 MB, and a quarter of an hour of a run. */
export const OPERATIONS_MAX = 200_000;

export const versionOf = (object: ConfigMap | undefined): Version =>
  object === undefined
    ? ABSENT
    : { number: Number(object.data?.['number']), revision: object.metadata?.resourceVersion ?? '' };

/** Every request of the lab's clients with its answer, by object, on one monotonic clock. */
export class History {
  readonly #objects = new Map<string, CounterOperation[]>();
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #originMs: number;
  #size = 0;

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
    this.#originMs = clock.monotonicMs();
  }

  /** Undefined beyond `OPERATIONS_MAX`: in a history with gaps, correct answers would look wrong. */
  get objects(): ReadonlyMap<string, readonly CounterOperation[]> | undefined {
    return this.#size > OPERATIONS_MAX ? undefined : this.#objects;
  }

  /**
   * Call before a request is sent.
   * @returns takes the answer, or undefined for a write that may or may not have happened
   */
  begin(client: string, name: string, input: Request): (output: Version | undefined) => void {
    const startedMs = this.#clock.monotonicMs() - this.#originMs;
    return (output) => {
      if (++this.#size > OPERATIONS_MAX) {
        return;
      }
      const operations = this.#objects.get(name) ?? [];
      operations.push({ client, input, output, startedMs, endedMs: this.#clock.monotonicMs() - this.#originMs });
      this.#objects.set(name, operations);
    };
  }
}
