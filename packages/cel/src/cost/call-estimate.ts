// The static cost estimate of one function call.
// Upstream: cel-go, checker/cost.go, ext/lists.go; k8s.io/apiserver/pkg/cel/library/cost.go, EstimateCallCost.
import type { Overload } from '../functions/declaration.ts';
import type { Expression } from '../syntax/expression.ts';
import { optionalValue, parametersOf, type Type } from '../types/type.ts';
import { AUTHORIZATION, CHARACTER, LIST, OBJECT, PATTERN_CHARACTER } from './actual.ts';
import type { SizeMax } from './estimate.ts';
import { add, exactly, multiply, ONE, type Range, scale, UNKNOWN, union } from './range.ts';

/** An argument or the receiver of a call. */
export interface Operand {
  readonly expression: Expression;
  readonly type: Type;
  readonly path: readonly string[];
  readonly size: Range | undefined;
}

export interface CallToEstimate {
  readonly overload: Overload;
  readonly receiver: Operand | undefined;
  readonly args: readonly Operand[];
  readonly costs: readonly Range[];
  readonly sizeMax: SizeMax;
}

export interface CallEstimate {
  readonly cost: Range;
  /** The size of the result, if known. */
  readonly size?: Range;
}

/** The cost of a call and its arguments, without that of the receiver. */
export function estimateCall(call: CallToEstimate): CallEstimate {
  const { overload, costs } = call;
  const [first, second, third] = costs as [Range, Range, Range];
  if (overload.name === '_&&_' || overload.name === '_||_') {
    return { cost: { min: first.min, max: add(first, second).max } };
  }
  if (overload.name === '_?_:_') {
    const [, ifTrue, ifFalse] = call.args;
    return { cost: add(first, union(second, third)), size: union(size(ifTrue), size(ifFalse)) };
  }
  const { cost, size: result } = ESTIMATES.get(overload.name)?.(call) ?? { cost: ONE };
  const total = { cost: add(...costs, cost) };
  return result === undefined ? total : { ...total, size: result };
}

const size = (operand: Operand | undefined): Range => operand?.size ?? UNKNOWN;
const stringCost = (length: Range): Range => scale(length, CHARACTER);
const isStringOrBytes = (type: Type | undefined): boolean => type?.kind === 'string' || type?.kind === 'bytes';

type Estimate = (call: CallToEstimate) => CallEstimate | undefined;

/** The estimate for functions that traverse their receiver string. */
const readsReceiver: Estimate = ({ receiver }) =>
  receiver === undefined ? undefined : { cost: stringCost(size(receiver)), size: size(receiver) };
const readsArgument: Estimate = ({ args }) => ({ cost: stringCost(size(args[0])) });

const regexMatch: Estimate = ({ overload, receiver, args }) => {
  if (receiver === undefined) {
    return undefined;
  }
  const cost = multiply(stringCost(add(size(receiver), ONE)), scale(size(args[0]), PATTERN_CHARACTER));
  return overload.name === 'matches' ? { cost } : { cost, size: { min: 0, max: size(receiver).max } };
};

/** The size of a list's elements, according to its schema. */
function elementSize({ type, path }: Operand, sizeMax: SizeMax): Range | undefined {
  if (parametersOf(type).length === 0) {
    return undefined;
  }
  const max = path.length === 0 ? undefined : sizeMax([...path, '@items']);
  return max === undefined ? UNKNOWN : { min: 0, max };
}

const traversing: Estimate = ({ receiver, sizeMax }) => {
  if (receiver === undefined) {
    return undefined;
  }
  const element = elementSize(receiver, sizeMax);
  if (element === undefined) {
    return { cost: stringCost(size(receiver)) };
  }
  const each = isStringOrBytes(parametersOf(receiver.type)[0]) ? add(ONE, stringCost(element)) : ONE;
  return { cost: multiply(size(receiver), each) };
};

const comparison: Estimate = ({ overload, args: [one, other] }) => {
  if (overload.name !== '_==_' && overload.name !== '_!=_' && !isStringOrBytes(overload.parameters[0])) {
    return undefined;
  }
  const isOpaque =
    one?.type.kind === 'opaque' && one.type.name !== 'kubernetes.URL' && optionalValue(one.type) === undefined;
  if (overload.name === '_==_' && isOpaque && other?.type.kind === 'opaque') {
    return undefined;
  }
  const max = Math.min(size(one).max, size(other).max);
  return { cost: stringCost({ min: Math.min(1, max), max }) };
};

const concatenation: Estimate = ({ overload, args: [one, other] }) => {
  const result = add(size(one), size(other));
  if (overload.result.kind === 'list') {
    return { cost: ONE, size: result };
  }
  return isStringOrBytes(overload.result) ? { cost: stringCost(result), size: result } : undefined;
};

const replacement: Estimate = ({ receiver, args: [old, by] }) => {
  const total = size(receiver);
  const from = size(old);
  const to = size(by);
  const most =
    from.min === 0
      ? { count: total.max + 1, kept: total.max }
      : to.max <= from.min
        ? { count: 0, kept: total.max }
        : { count: Math.ceil(total.max / from.min), kept: 0 };
  const least =
    from.max === 0
      ? { count: total.min + 1, kept: total.min }
      : from.max <= to.min
        ? { count: 0, kept: total.min }
        : { count: Math.ceil(total.min / from.max), kept: 0 };
  const result = add(multiply({ min: least.count, max: most.count }, to), { min: least.kept, max: most.kept });
  return { cost: scale(total, 2 * CHARACTER), size: result };
};

const splitting: Estimate = ({ receiver, args }) => {
  const count = args[1]?.expression;
  const limit =
    count?.kind === 'literal' && typeof count.value === 'bigint' ? Number(BigInt.asUintN(64, count.value)) : undefined;
  return { cost: scale(size(receiver), 2 * CHARACTER), size: { min: 0, max: limit ?? size(receiver).max } };
};

const listJoin: Estimate = ({ receiver, args, sizeMax }) => {
  if (receiver === undefined) {
    return undefined;
  }
  const count = size(receiver);
  const gaps = { min: Math.max(0, count.min - 1), max: Math.max(0, count.max - 1) };
  const separators = args.length === 0 ? exactly(0) : multiply(size(args[0]), gaps);
  const result = add(multiply(count, elementSize(receiver, sizeMax) ?? exactly(0)), separators);
  return { cost: stringCost(result), size: result };
};

const everyPair =
  (times: number): Estimate =>
  ({ args: [one, other] }) => ({ cost: add(scale(multiply(size(one), size(other)), times), ONE) });

/** The estimate for a function that makes a list of at most `length` elements, at `factor` units each. */
const makingList = (length: Range, factor = 1): CallEstimate => ({
  cost: add(scale(length, factor), ONE, exactly(LIST)),
  size: length,
});

/** The value of an int literal, but at least 0; `otherwise` for any other expression. */
function literalCount(operand: Operand | undefined, otherwise: number): number {
  const expression = operand?.expression;
  if (expression?.kind !== 'literal' || typeof expression.value !== 'bigint') {
    return otherwise;
  }
  return Math.max(0, Number(expression.value));
}

const slicing: Estimate = ({ receiver, args: [start, end] }) => {
  const length = literalCount(end, size(receiver).max) - literalCount(start, 0);
  return makingList(exactly(length < 0 ? UNKNOWN.max : length));
};

const flattening: Estimate = ({ receiver, args }) => {
  const depth = args.length === 0 ? 1 : literalCount(args[0], UNKNOWN.max);
  return makingList(size(receiver), depth);
};

/** As upstream, the number of comparisons also stands for the length of the result. */
const sorting: Estimate = ({ overload, receiver, args }) => {
  const count = size(args[0] ?? receiver);
  const [key] = parametersOf(overload.parameters.at(-1) as Type);
  return makingList(multiply(count, count), isStringOrBytes(key) ? 2 + CHARACTER : 2);
};

const ADDRESS = { min: 4, max: 16 };

const cidrContains: Estimate = ({ overload, args }) => {
  const both = stringCost(add(ADDRESS, ADDRESS));
  const masked = overload.name === 'containsCIDR' ? [stringCost(ADDRESS), ONE] : [];
  const parsed = overload.parameters[1]?.kind === 'string' ? [stringCost(size(args[0]))] : [];
  return { cost: add(both, ...masked, ...parsed) };
};

/** The assumed length of the pattern behind a named format. */
const FORMAT_PATTERN = 128;

const selector: Estimate = ({ args }) => {
  const length = size(args[0]);
  return { cost: add(exactly(LIST), stringCost(length), scale(scale(length, 0.5), LIST + OBJECT)) };
};

const ESTIMATES: ReadonlyMap<string, Estimate> = new Map<string, Estimate>([
  ['check', () => ({ cost: exactly(AUTHORIZATION) })],
  ['fieldSelector', selector],
  ['labelSelector', selector],
  ...['isSorted', 'sum', 'max', 'min', 'indexOf', 'lastIndexOf'].map((name) => [name, traversing] as const),
  ...['lowerAscii', 'upperAscii', 'substring', 'trim'].map((name) => [name, readsReceiver] as const),
  ...['startsWith', 'endsWith', 'cidr', 'isIP', 'isCIDR', 'quantity', 'isQuantity', 'semver', 'isSemver'].map(
    (name) => [name, readsArgument] as const,
  ),
  ['ip', ({ receiver, args }) => ({ cost: receiver === undefined ? stringCost(size(args[0])) : ONE })],
  ['ip.isCanonical', ({ args }) => ({ cost: scale(size(args[0]), 2 * CHARACTER) })],
  ...['sets.contains', 'sets.intersects'].map((name) => [name, everyPair(1)] as const),
  ['sets.equivalent', everyPair(2)],
  ...['matches', 'find', 'findAll'].map((name) => [name, regexMatch] as const),
  ...['_==_', '_!=_', '_<_', '_<=_', '_>_', '_>=_'].map((name) => [name, comparison] as const),
  ['url', ({ args }) => ({ cost: stringCost(size(args[0])), size: size(args[0]) })],
  [
    'strings.quote',
    ({ args }) => ({
      cost: stringCost(size(args[0])),
      size: { min: size(args[0]).min + 2, max: size(args[0]).max * 2 + 2 },
    }),
  ],
  ['slice', slicing],
  ['lists.range', ({ args }) => makingList(exactly(literalCount(args[0], UNKNOWN.max)))],
  ['reverse', ({ receiver }) => makingList(size(receiver))],
  ['flatten', flattening],
  ['distinct', ({ receiver }) => makingList(multiply(size(receiver), size(receiver)), 2)],
  ['sort', sorting],
  ['@sortByAssociatedKeys', sorting],
  ['replace', replacement],
  ['split', splitting],
  ['join', listJoin],
  ['containsIP', cidrContains],
  ['containsCIDR', cidrContains],
  ['validate', ({ args }) => ({ cost: scale(stringCost(size(args[0])), FORMAT_PATTERN * PATTERN_CHARACTER) })],
  ['format', ({ receiver }) => ({ cost: stringCost(size(receiver)) })],
  ['contains', ({ receiver, args }) => ({ cost: multiply(stringCost(size(receiver)), stringCost(size(args[0]))) })],
  ['@in', ({ overload, args }) => (overload.parameters[1]?.kind === 'list' ? { cost: size(args[1]) } : undefined)],
  ['_+_', concatenation],
  [
    'bytes',
    ({ overload, args }) =>
      overload.parameters[0]?.kind === 'string'
        ? { cost: stringCost(size(args[0])), size: { min: size(args[0]).min, max: size(args[0]).max * 4 } }
        : undefined,
  ],
  [
    'string',
    ({ overload, args }) =>
      overload.parameters[0]?.kind === 'bytes'
        ? { cost: stringCost(size(args[0])), size: { min: Math.floor(size(args[0]).min / 4), max: size(args[0]).max } }
        : undefined,
  ],
]);
