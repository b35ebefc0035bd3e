/** Slots of the table. A value is forgotten when another one hashes to its slot, so the table never grows. */
const SLOTS = 1 << 13;
/** Only the end of a string is hashed, which is where names, times and addresses differ. */
const HASHED_CHARACTERS_MAX = 12;
/** V8's `JSON.parse` shares strings up to this length by itself. */
const SHORT_STRING_MAX = 10;
/** Deeper values are left as they are, so that the recursion is bounded. */
const DEPTH_MAX = 32;

type Container = Record<string, unknown>;

/**
 * Makes equal parts of JSON values share their memory (hash consing). The pods of one template differ in little more
 * than their names and addresses.
 */
export class Interner {
  readonly #slots = new Array<unknown>(SLOTS).fill(undefined);
  /** The hash of the value that `#intern` returned last. */
  #hash = 0;

  /**
   * Replaces the strings, lists and objects in `value` by equal ones that were seen recently. It changes `value` in
   * place, which must not be frozen. Neither it nor the result may be changed afterwards.
   */
  intern<T>(value: T): T {
    return this.#intern(value, 0) as T;
  }

  #intern(value: unknown, depth: number): unknown {
    if (typeof value === 'string') {
      this.#hash = hashOfString(value);
      if (value.length <= SHORT_STRING_MAX) {
        return value;
      }
    } else if (typeof value !== 'object' || value === null || depth > DEPTH_MAX) {
      this.#hash = typeof value === 'number' ? value | 0 : Number(value === true);
      return value;
    } else if (Array.isArray(value)) {
      let hash = 1;
      for (let index = 0; index < value.length; index++) {
        value[index] = this.#intern(value[index], depth + 1);
        hash = mix(hash, this.#hash);
      }
      this.#hash = hash;
    } else {
      let hash = 2;
      for (const key in value) {
        const member = this.#intern((value as Container)[key], depth + 1);
        if (typeof member === 'object' || (typeof member === 'string' && member.length > SHORT_STRING_MAX)) {
          (value as Container)[key] = member;
        }
        hash = mix(hash + key.length, this.#hash);
      }
      this.#hash = hash;
    }
    const slot = this.#hash & (SLOTS - 1);
    const known = this.#slots[slot];
    if (known === value || hasSameMembers(known, value)) {
      return known;
    }
    this.#slots[slot] = value;
    return value;
  }
}

function mix(hash: number, value: number): number {
  const product = Math.imul(hash ^ value, 0x9e3779b1);
  return product ^ (product >>> 15);
}

function hashOfString(text: string): number {
  let hash = text.length;
  for (let index = Math.max(0, text.length - HASHED_CHARACTERS_MAX); index < text.length; index++) {
    hash = (Math.imul(hash, 131) + text.charCodeAt(index)) | 0;
  }
  return mix(hash, 0);
}

/** Members are interned first, so they are compared by identity. The order of keys counts, as it shows in JSON. */
function hasSameMembers(left: unknown, right: unknown): boolean {
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) {
    return false;
  }
  if (Array.isArray(left) || Array.isArray(right)) {
    if (!Array.isArray(left) || !Array.isArray(right) || left.length !== right.length) {
      return false;
    }
    return left.every((member, index) => member === right[index]);
  }
  const keys = Object.keys(right);
  let count = 0;
  for (const key in left) {
    if (key !== keys[count++] || (left as Container)[key] !== (right as Container)[key]) {
      return false;
    }
  }
  return count === keys.length;
}
