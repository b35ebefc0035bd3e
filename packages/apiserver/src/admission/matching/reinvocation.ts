import type { ApiObject } from '@wherry/api';
import { type Json, jsonEqual } from '@wherry/formats';
import type { Look, RequestAttributes } from '../chain.ts';

/** Which webhooks or policies have to look at an object again: those that ask for it, once somebody has changed it after them. */
export class Reinvocation {
  /** Have seen the object as it is. */
  #seen = new Set<string>();
  readonly #due = new Set<string>();

  /** Of the second look: nobody is asked for the first time then. */
  isDue(id: string): boolean {
    return this.#due.has(id);
  }

  /** @param changed whether it has changed the object itself */
  asked(id: string, changed: boolean, wantsToSeeAgain: boolean): void {
    if (changed) this.changed();
    if (wantsToSeeAgain) this.#seen.add(id);
  }

  changed(): void {
    for (const id of this.#seen) this.#due.add(id);
    this.#seen = new Set();
  }
}

interface FirstLook<T> {
  readonly reinvocation: Reinvocation;
  readonly result: T;
}

/** Remembers how the first look at a request ended until the second one. */
export class FirstLooks<T extends ApiObject | undefined> {
  readonly #looks = new WeakMap<RequestAttributes, FirstLook<T>>();

  async during(
    attributes: RequestAttributes,
    object: T,
    look: Look,
    ask: (reinvocation: Reinvocation) => Promise<T>,
  ): Promise<T> {
    const before = look === 'first' ? undefined : this.#looks.get(attributes);
    const reinvocation = before?.reinvocation ?? new Reinvocation();
    if (before !== undefined && !isSame(before.result, object)) reinvocation.changed();
    const result = await ask(reinvocation);
    if (look === 'first') this.#looks.set(attributes, { reinvocation, result });
    return result;
  }
}

function isSame(one: ApiObject | undefined, other: ApiObject | undefined): boolean {
  return one === other || jsonEqual(one as unknown as Json, other as unknown as Json);
}
