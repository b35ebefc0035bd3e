// Path elements in their fieldsV1 form: a field (`f:name`), or a list item by its keys (`k:{"name":"a"}`), its value
// (`v:"a"`) or its index (`i:0`).
// Upstream: sigs.k8s.io/structured-merge-diff/fieldpath/serialize-pe.go.
import { byNumericValue, goEscaped, isJsonNumber, parseJson, SizedCache } from '@wherry/formats';

/** The key that makes a node with children a member itself. */
export const SELF = '.';

type Scalar = string | number | bigint | boolean | null;

/** Caches parsed elements for sorting. Bounded, because clients can send any number of keys. */
const PARSED_BYTES_MAX = 4 << 20;
const parsed = new SizedCache<readonly (readonly [string, unknown])[]>(PARSED_BYTES_MAX);

export function fieldElement(name: string): string {
  return `f:${name}`;
}

/** @param pairs sorted by name */
export function keyElement(pairs: readonly (readonly [string, unknown])[]): string {
  let text = 'k:{';
  for (let at = 0; at < pairs.length; at += 1) {
    const [name, value] = pairs[at] as readonly [string, unknown];
    text += `${at === 0 ? '' : ','}${goJson(name)}:${goJson(value)}`;
  }
  return `${text}}`;
}

export function valueElement(value: unknown): string {
  return `v:${goJson(value)}`;
}

/**
 * False for elements of an unknown type, which upstream drops.
 * @throws for a malformed element
 */
export function isKnownElement(element: string): boolean {
  if (element.length < 2) {
    throw new Error('key must be 2 characters long:');
  }
  if (element[1] !== ':') {
    throw new Error(`missing colon: ${element}`);
  }
  switch (element[0]) {
    case 'f':
      return true;
    case 'k':
    case 'v':
      pairsOf(element);
      return true;
    case 'i':
      if (!/^-?\d+$/.test(element.slice(2))) {
        throw new Error(`invalid index: ${element}`);
      }
      return true;
    default:
      return false;
  }
}

/** The canonical form of an element, with its keys sorted by name. */
export function canonicalElement(element: string): string {
  switch (element[0]) {
    case 'k':
      return keyElement(pairsOf(element));
    case 'v':
      return valueElement(pairsOf(element)[0]?.[1]);
    default:
      return element;
  }
}

/** The keys of a `k:` element sorted by name, or the value of a `v:` element under the name ''. */
function pairsOf(element: string): readonly (readonly [string, unknown])[] {
  let pairs = parsed.get(element);
  if (pairs === undefined) {
    const value: unknown = parseJson(element.slice(2));
    pairs =
      element[0] === 'v'
        ? [['', value]]
        : Object.entries(value as Record<string, unknown>).sort(([left], [right]) => compareText(left, right));
    // The arrays and values take several times the bytes of their text.
    parsed.set(element, pairs, 8 * element.length);
  }
  return pairs;
}

/** Upstream's order: `.`, then fields, keys, values and indexes, each sorted by content. */
export function compareElements(left: string, right: string): number {
  if (left === right) {
    return 0;
  }
  const difference = rank(left) - rank(right);
  if (difference !== 0) {
    return difference;
  }
  switch (left[0]) {
    case 'k':
    case 'v':
      return comparePairs(pairsOf(left), pairsOf(right));
    case 'i':
      return Number(left.slice(2)) - Number(right.slice(2));
    default:
      return compareText(left, right);
  }
}

function rank(element: string): number {
  return 'fkvi'.indexOf(element[0] ?? SELF);
}

function comparePairs(
  left: readonly (readonly [string, unknown])[],
  right: readonly (readonly [string, unknown])[],
): number {
  for (let at = 0; at < left.length && at < right.length; at += 1) {
    const [leftName, leftValue] = left[at] as readonly [string, unknown];
    const [rightName, rightValue] = right[at] as readonly [string, unknown];
    const difference = compareText(leftName, rightName) || compareScalars(leftValue as Scalar, rightValue as Scalar);
    if (difference !== 0) {
      return difference;
    }
  }
  return left.length - right.length;
}

function compareScalars(left: Scalar, right: Scalar): number {
  if (isJsonNumber(left) && isJsonNumber(right)) {
    return byNumericValue(left, right);
  }
  if (typeof left === 'string' && typeof right === 'string') {
    return compareText(left, right);
  }
  if (typeof left === 'boolean' && typeof right === 'boolean') {
    return Number(left) - Number(right);
  }
  return scalarRank(left) - scalarRank(right);
}

function scalarRank(value: unknown): number {
  const order = ['number', 'string', 'boolean'].indexOf(isJsonNumber(value) ? 'number' : typeof value);
  return order === -1 ? 3 : order;
}

/** Compares by UTF-8 bytes, as Go does. That differs from UTF-16 order only for surrogate pairs. */
export function compareText(left: string, right: string): number {
  if (left === right) {
    return 0;
  }
  const length = Math.min(left.length, right.length);
  for (let at = 0; at < length; at += 1) {
    const leftCode = left.charCodeAt(at);
    const rightCode = right.charCodeAt(at);
    if (leftCode !== rightCode) {
      return isSurrogate(leftCode) !== isSurrogate(rightCode) ? (isSurrogate(leftCode) ? 1 : -1) : leftCode - rightCode;
    }
  }
  return left.length - right.length;
}

function isSurrogate(code: number): boolean {
  return code >= 0xd800 && code <= 0xdfff;
}

/** A path as in messages: `.spec.containers[name="a"].image`. */
export function pathText(path: readonly string[]): string {
  return path.map(elementText).join('');
}

export function elementText(element: string): string {
  const rest = element.slice(2);
  switch (element[0]) {
    case 'f':
      return `.${rest}`;
    case 'k':
      return `[${pairsOf(element)
        .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
        .join(',')}]`;
    case 'v':
      return `[=${JSON.stringify(pairsOf(element)[0]?.[1])}]`;
    default:
      return `[${rest}]`;
  }
}

const goJson = (value: unknown): string => goEscaped(JSON.stringify(value) ?? 'null');
