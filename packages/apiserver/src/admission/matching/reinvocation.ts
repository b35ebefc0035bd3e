// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/reinvocationcontext.go.
import type { ApiObject } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import type { RequestAttributes, Round } from '../chain.ts';

/**
 * Tracks which webhooks or policies to reinvoke: those with reinvocationPolicy IfNeeded, if the object changed after
 * them.
 */
export class Reinvocation {
  /** The IDs of the webhooks or policies that have seen the object's current state. */
  #seen = new Set<string>();
  readonly #due = new Set<string>();

  /** Whether to call it in the second round, in which nothing runs for the first time. */
  isDue(id: string): boolean {
    return this.#due.has(id);
  }

  /**
   * Records a call.
   * @param changed whether that call changed the object
   */
  invoked(id: string, changed: boolean, isReinvocable: boolean): void {
    if (changed) {
      this.changed();
    }
    if (isReinvocable) {
      this.#seen.add(id);
    }
  }

  changed(): void {
    for (const id of this.#seen) {
      this.#due.add(id);
    }
    this.#seen = new Set();
  }
}

interface FirstRound<T> {
  readonly reinvocation: Reinvocation;
  readonly result: T;
}

/** Keeps the result of a request's first round until its second. */
export class FirstRounds<T extends ApiObject | undefined> {
  readonly #rounds = new WeakMap<RequestAttributes, FirstRound<T>>();

  async during(
    attributes: RequestAttributes,
    object: T,
    round: Round,
    run: (reinvocation: Reinvocation) => Promise<T>,
  ): Promise<T> {
    const before = round === 'first' ? undefined : this.#rounds.get(attributes);
    const reinvocation = before?.reinvocation ?? new Reinvocation();
    if (before !== undefined && !jsonEqual(before.result, object)) {
      reinvocation.changed();
    }
    const result = await run(reinvocation);
    if (round === 'first') {
      this.#rounds.set(attributes, { reinvocation, result });
    }
    return result;
  }
}
