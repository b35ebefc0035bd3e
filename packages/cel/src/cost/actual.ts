// The runtime cost of function calls.
// Upstream: cel-go, interpreter/runtimecost.go; k8s.io/apiserver/pkg/cel/library/cost.go, CallCost.
import { ListValue, MapValue, sizeOf, type Value } from '../values/value.ts';

// Upstream's costs. One unit is about 50 ns; reading a character costs a tenth of a unit.
export const CHARACTER = 0.1;
export const PATTERN_CHARACTER = 0.25;
export const LIST = 10;
export const MAP = 30;
export const OBJECT = 40;
/** Chosen so that two authorization checks fit into the cost limit of one expression. */
export const AUTHORIZATION = 350_000;

type CallCost = (args: readonly Value[], result: Value) => number;

const size = (value: Value | undefined): number => (value === undefined ? 0 : sizeOf(value));
const stringCost = (length: number): number => Math.ceil(length * CHARACTER);

const readsFirst: CallCost = ([first]) => stringCost(size(first));
const readsFirstTwice: CallCost = ([first]) => stringCost(2 * size(first));
const readsShorter: CallCost = ([one, other]) => stringCost(smallerSize(one, other));
const regexMatch: CallCost = ([one, source]) => stringCost(1 + size(one)) * Math.ceil(size(source) * PATTERN_CHARACTER);
const traversal: CallCost = ([first]) => (first === undefined ? 0 : traverse(first));

/** Counts the code points of a long string only as far as the comparison needs, because the rest is not charged. */
function smallerSize(one: Value | undefined, other: Value | undefined): number {
  const [longer, shorter] = lengthBound(one) > lengthBound(other) ? [one, other] : [other, one];
  const sizeMax = size(shorter);
  return typeof longer === 'string' && longer.length >= 2 * sizeMax ? sizeMax : Math.min(sizeMax, size(longer));
}

const lengthBound = (value: Value | undefined): number => (typeof value === 'string' ? value.length : 0);

function traverse(value: Value): number {
  if (typeof value === 'string' || value instanceof Uint8Array) {
    return Math.floor(value.length * CHARACTER);
  }
  let cost = 0;
  if (value instanceof ListValue) {
    // Upstream charges nothing for a short string; here every element costs at least one unit.
    for (const element of value) {
      cost += Math.max(1, traverse(element));
    }
    return cost;
  }
  if (!(value instanceof MapValue)) {
    return 1;
  }
  for (const key of value.keys()) {
    cost += traverse(key) + traverse(value.get(key) as Value);
  }
  return cost;
}

const comparesPairs =
  (times: number): CallCost =>
  ([one, other]) =>
    size(one) * size(other) * times + 1;
/** The cost of functions that build lists. Upstream charges `distinct` and the sorts by the square of the length. */
const buildsList: CallCost = ([first], result) =>
  Math.max(1, first instanceof ListValue ? first.size : 1, size(result));

const cidrContains: CallCost = ([range, other]) => {
  const parsed = typeof other === 'string' ? stringCost(size(other)) : 0;
  return stringCost(2 * size(range)) + parsed;
};

const CALL_COSTS: ReadonlyMap<string, CallCost> = new Map<string, CallCost>([
  ['check', () => AUTHORIZATION],
  ...['isSorted', 'sum', 'max', 'min', 'indexOf', 'lastIndexOf'].map((name) => [name, traversal] as const),
  ...[
    'url',
    'lowerAscii',
    'upperAscii',
    'substring',
    'trim',
    'cidr',
    'isIP',
    'isCIDR',
    'quantity',
    'isQuantity',
    'semver',
    'isSemver',
    'startsWith',
    'endsWith',
    'strings.quote',
    'format',
  ].map((name) => [name, readsFirst] as const),
  ...['replace', 'split', 'ip.isCanonical'].map((name) => [name, readsFirstTwice] as const),
  ...['_==_', '_!=_', '_<_', '_<=_', '_>_', '_>=_'].map((name) => [name, readsShorter] as const),
  ...['matches', 'find', 'findAll'].map((name) => [name, regexMatch] as const),
  ['ip', ([first]) => (typeof first === 'string' ? stringCost(first.length) : 1)],
  ...['sets.contains', 'sets.intersects'].map((name) => [name, comparesPairs(1)] as const),
  ['sets.equivalent', comparesPairs(2)],
  ...['lists.range', 'slice', 'flatten', 'distinct', 'reverse', 'sort', '@sortByAssociatedKeys'].map(
    (name) => [name, buildsList] as const,
  ),
  ['join', (_, result) => stringCost(2 * size(result))],
  ['containsIP', cidrContains],
  ['containsCIDR', (args, result) => cidrContains(args, result) + stringCost(size(args[0])) + 1],
  ['string', ([first]) => (first instanceof Uint8Array ? stringCost(first.length) : 1)],
  ['bytes', ([first]) => (typeof first === 'string' ? stringCost(size(first)) : 1)],
  ['contains', ([one, part]) => (part === '' ? 0 : stringCost(size(one)) * stringCost(size(part)))],
  ['@in', ([, range]) => (range instanceof ListValue ? range.size : 1)],
  [
    '_+_',
    ([one, other]) => (typeof one === 'string' || one instanceof Uint8Array ? stringCost(size(one) + size(other)) : 1),
  ],
]);

/** The cost function for calls of `name`; undefined if every call costs one unit. */
export const callCostFor = (name: string): CallCost | undefined => CALL_COSTS.get(name);
