// The keys of one resource whose values cannot be decrypted or decoded.
//
// A client must not take such an object for absent, so every read that would contain it fails. The server's own
// components go on with its last readable version, as upstream's do with their informers: a damaged LimitRange still
// limits, and the objects of a damaged CustomResourceDefinition are still served.
import { internalError, quote, type StatusError } from '@wherry/api';
import { genericError } from '../request/generic-error.ts';

export interface UnreadableObject {
  readonly key: string;
  readonly namespace: string;
  readonly name: string;
  readonly failedStep: 'decryption' | 'decoding';
  readonly problem: string;
}

/** The error of a request for the object, or for a list that would contain it. */
export function unreadableError(
  { key, failedStep, problem }: Pick<UnreadableObject, 'key' | 'failedStep' | 'problem'>,
  request: 'object' | 'list',
): StatusError {
  if (failedStep === 'decoding') {
    return genericError(`Cannot read the value of ${key}: ${problem}`);
  }
  return internalError(request === 'list' ? `unable to transform key ${quote(key)}: ${problem}` : problem);
}

/** Whether a read would contain the object. An undefined namespace or name stands for all. */
export function isWithin(object: UnreadableObject, namespace: string | undefined, name: string | undefined): boolean {
  return (namespace ?? object.namespace) === object.namespace && (name ?? object.name) === object.name;
}

/** The collection has at most one record for each key of the resource. */
export class UnreadableObjects {
  readonly #byKey = new Map<string, UnreadableObject>();
  /** The keys that have been unreadable since the server's start. Undefined before the first list. */
  #neverRead: Set<string> | undefined;

  has(key: string): boolean {
    return this.#byKey.has(key);
  }

  add(object: UnreadableObject, isNeverRead = false): void {
    this.#byKey.set(object.key, object);
    if (isNeverRead) {
      this.#neverRead?.add(object.key);
    }
  }

  delete(key: string): void {
    if (this.#byKey.delete(key)) {
      this.#neverRead?.delete(key);
    }
  }

  /** Takes the unreadable objects of a list of the whole resource. */
  replace(objects: readonly UnreadableObject[]): void {
    this.#byKey.clear();
    for (const object of objects) {
      this.add(object);
    }
    const candidates = [...(this.#neverRead ?? this.#byKey.keys())];
    this.#neverRead = new Set(candidates.filter((key) => this.has(key)));
  }

  find(namespace?: string, name?: string): UnreadableObject | undefined {
    for (const object of this.#byKey.values()) {
      if (isWithin(object, namespace, name)) {
        return object;
      }
    }
    return undefined;
  }

  /** Finds one that was damaged before the server started, so that nothing is known of its contents. */
  findNeverRead(namespace?: string, name?: string): UnreadableObject | undefined {
    for (const object of this.#byKey.values()) {
      if (this.#neverRead?.has(object.key) && isWithin(object, namespace, name)) {
        return object;
      }
    }
    return undefined;
  }

  /**
   * Call before answering a client.
   * @throws StatusError 500 if there is one: of this name, or else in this namespace, or else anywhere
   */
  check(namespace?: string, name?: string): void {
    const found = this.find(namespace, name);
    if (found !== undefined) {
      throw unreadableError(found, name === undefined ? 'list' : 'object');
    }
  }
}
