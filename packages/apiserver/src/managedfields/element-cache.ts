/** A path element with its precomputed JSON fragments. */
export interface EncodedElement {
  readonly element: string;
  /** The element's text when it is a leaf: `"f:name":{}`. */
  readonly leafText: string;
  /** The element's text before its children: `"f:name":{`. */
  readonly openText: string;
}

export function encodeElement(element: string): EncodedElement {
  const name = JSON.stringify(element);
  return { element, leafText: `${name}:{}`, openText: `${name}:{` };
}

/** Limit per cache. Caching pays because the names of containers and ports repeat. */
const BYTES_MAX = 512 << 10;
/** An entry holds its text four times, and some objects. */
const entryBytes = (element: string): number => 200 + 4 * element.length;

type Level = Map<unknown, Level | EncodedElement>;

/** Path elements by their key values. */
export class ElementCache {
  #root: Level = new Map();
  #sizeBytes = 0;

  /** @param values the same number in every call */
  get(values: readonly unknown[], build: () => string): EncodedElement {
    let level = this.#root;
    const last = values.length - 1;
    for (let at = 0; at < last; at += 1) {
      let next = level.get(values[at]) as Level | undefined;
      if (next === undefined) {
        next = new Map();
        level.set(values[at], next);
      }
      level = next;
    }
    return (level.get(values[last]) as EncodedElement | undefined) ?? this.#add(level, values[last], build());
  }

  #add(level: Level, value: unknown, element: string): EncodedElement {
    const encoded = encodeElement(element);
    level.set(value, encoded);
    this.#sizeBytes += entryBytes(element);
    if (this.#sizeBytes > BYTES_MAX) {
      this.#root = new Map();
      this.#sizeBytes = 0;
    }
    return encoded;
  }
}
