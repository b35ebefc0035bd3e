// Extra cost, charged before a call whose work or result can far exceed what upstream's cost model assumes. An ordinary
// call has no surcharge, so its cost equals upstream's.
import { Matches } from '../functions/find-all.ts';
import { cachedPattern, SEARCH_STEPS_MAX } from '../functions/patterns.ts';
import { ListValue, MapValue, Optional, sizeOf, type Value } from '../values/value.ts';
import { CHARACTER } from './actual.ts';

/** @param isLiteral for each argument, whether it is a literal */
type Surcharge = (args: readonly Value[], isLiteral: readonly boolean[]) => number;

/** The cost limit of one evaluation. */
const UNITS_MAX = 1_000_000;
const VALUES_FREE = 1_000;
const VALUES_PER_UNIT = 4;
const INSTRUCTIONS_FREE = 1_000;
const SEARCH_STEPS_FREE = 1_000_000;

const costForCount = (count: number): number => (count > VALUES_FREE ? Math.floor(count / VALUES_PER_UNIT) : 0);
const costForSteps = (steps: number): number => Math.floor((steps * UNITS_MAX) / SEARCH_STEPS_MAX);

/**
 * Charges a deep traversal. Lists can share elements: forty nested `[x, x]` are small, but take 2^40 steps to walk.
 */
export function walkSurcharge(values: readonly Value[]): number {
  let count = 0;
  const visit = (value: Value | undefined): boolean => {
    count += typeof value === 'string' || value instanceof Uint8Array ? 1 + value.length * CHARACTER : 1;
    if (count > UNITS_MAX * VALUES_PER_UNIT) {
      return false;
    }
    if (value instanceof Optional) {
      return visit(value.value);
    }
    if (value instanceof ListValue) {
      for (let index = 0; index < value.size; index += 1) {
        if (!visit(value.at(index))) {
          return false;
        }
      }
    } else if (value instanceof MapValue) {
      for (const key of value.keys()) {
        if (!visit(key) || !visit(value.get(key))) {
          return false;
        }
      }
    }
    return true;
  };
  return values.every(visit) ? costForCount(count) : Number.MAX_SAFE_INTEGER;
}

const isComposite = (value: Value | undefined): boolean => typeof value === 'object' && value !== null;

const comparing: Surcharge = ([one = null, other = null]) =>
  isComposite(one) && isComposite(other) && sizeOf(one) === sizeOf(other) ? walkSurcharge([one]) : 0;

const searching: Surcharge = ([text, source], [, isLiteral]) => {
  if (typeof text !== 'string' || typeof source !== 'string') {
    return 0;
  }
  const { size } = cachedPattern(source);
  const steps = size * (1 + text.length);
  const isOrdinary = size <= INSTRUCTIONS_FREE && steps <= SEARCH_STEPS_FREE;
  const compiling = isLiteral === true && size <= INSTRUCTIONS_FREE ? 0 : Math.min(size, UNITS_MAX / 10);
  return compiling + (isOrdinary ? 0 : costForSteps(Math.min(steps, 2 * SEARCH_STEPS_MAX)));
};

/** The one surcharge that is only known after the call: for the text that `findAll` has read more than once. */
export const resultSurcharge = (result: Value): number =>
  result instanceof Matches ? Math.min(costForSteps(result.extraSteps), Number.MAX_SAFE_INTEGER) : 0;

const replacing: Surcharge = ([text, old, by, limit]) => {
  if (typeof text !== 'string' || typeof old !== 'string' || typeof by !== 'string') {
    return 0;
  }
  const countMax = typeof limit === 'bigint' && limit >= 0n ? Number(limit) : text.length + 1;
  const added = (by.length - old.length) * CHARACTER;
  return added * countMax <= VALUES_FREE ? 0 : costForCount(added * Math.min(countMax, text.split(old).length));
};

const joining: Surcharge = ([list = null, separator = '']) =>
  walkSurcharge([list]) + costForCount(sizeOf(list) * sizeOf(separator) * CHARACTER);

/** The surcharge for functions that read a whole string, although upstream charges one unit. */
const readingString: Surcharge = (args) =>
  costForCount((args.find((value) => typeof value === 'string')?.length ?? 0) * CHARACTER);

/** `%.1000000f` writes as many digits as it asks for. */
const formatting: Surcharge = (args) => {
  const precisions = [...String(args[0]).matchAll(/%%|%\.(\d+)f/g)].map(([, digits = 0]) => Number(digits));
  const digits = precisions.reduce((sum, precision) => sum + precision, 0);
  return Math.min(walkSurcharge(args) + costForCount(digits * CHARACTER), Number.MAX_SAFE_INTEGER);
};

const SURCHARGES: ReadonlyMap<string, Surcharge> = new Map<string, Surcharge>([
  ...['_==_', '_!=_'].map((name) => [name, comparing] as const),
  ...['matches', 'find', 'findAll'].map((name) => [name, searching] as const),
  ...['distinct', 'flatten', 'sets.contains', 'sets.intersects', 'sets.equivalent'].map(
    (name) => [name, walkSurcharge] as const,
  ),
  ...['indexOf', 'lastIndexOf'].map(
    (name) => [name, ([list = null]: readonly Value[]) => (isComposite(list) ? walkSurcharge([list]) : 0)] as const,
  ),
  ['@in', ([element, list = null]) => (isComposite(element) && list instanceof ListValue ? walkSurcharge([list]) : 0)],
  [
    '_+_',
    ([one, other]) =>
      one instanceof ListValue && other instanceof ListValue ? costForCount(one.size + other.size) : 0,
  ],
  ...[
    'charAt',
    'size',
    'isURL',
    'validate',
    'jsonpatch.escapeKey',
    'int',
    'uint',
    'double',
    'duration',
    'timestamp',
  ].map((name) => [name, readingString] as const),
  ['format', formatting],
  ['replace', replacing],
  ['join', joining],
]);

/** Undefined for functions whose ordinary cost covers their work. */
export const surchargeFor = (name: string): Surcharge | undefined => SURCHARGES.get(name);
