// Evaluates JSONPath as kubectl and CRD printer columns do: a missing field yields nothing.
// Upstream: k8s.io/client-go/util/jsonpath/jsonpath.go.
import { byBytes, byNumericValue, goText, isJsonNumber, isObject } from '@wherry/formats';
import { type JsonPath, JsonPathError, type JsonPathStep } from './syntax.ts';

export * from './syntax.ts';

/** A path that visits too many values: `..`, `[0,0]` and filters multiply them. */
export class JsonPathLimitError extends JsonPathError {
  override readonly name = 'JsonPathLimitError';
}

/**
 * Counts the values that a step has yielded.
 * @throws JsonPathLimitError
 */
type Meter = (count: number) => void;

type StepOf<Kind> = Extract<JsonPathStep, { readonly kind: Kind }>;

/**
 * All values at a path.
 * @throws JsonPathError for an index beyond a list, a comparison of different types and the like
 */
export function valuesAtPath(path: JsonPath, value: unknown, visitsMax = 10_000_000): readonly unknown[] {
  let visits = 0;
  return walk(path, [value], (count) => {
    visits += count;
    if (visits > visitsMax) {
      throw new JsonPathLimitError(`the path visits more than ${visitsMax} values`);
    }
  });
}

function walk(path: JsonPath, roots: readonly unknown[], meter: Meter): readonly unknown[] {
  let values = roots;
  for (const step of path) {
    meter(1);
    values = applyStep(step, values, meter);
  }
  return values;
}

function applyStep(step: JsonPathStep, values: readonly unknown[], meter: Meter): readonly unknown[] {
  const each = (select: (value: unknown) => readonly unknown[]): readonly unknown[] =>
    values.flatMap((value) => {
      const results = select(value);
      meter(1 + results.length);
      return results;
    });
  switch (step.kind) {
    case 'text':
      return [step.text];
    case 'constant':
      return each(() => [step.value]);
    case 'identifier':
      throw new JsonPathError(`unrecognized identifier ${step.name}`);
    case 'field':
      return each((value) => fieldOf(value, step.name) ?? []);
    case 'key':
      return each((value) => fieldOf(value, step.name) ?? walk(step.path, [value], meter));
    case 'wildcard':
      return each(childrenOf);
    case 'descend':
      return each((value) => withDescendants(value, []));
    case 'index':
    case 'slice':
      return each((value) => itemsOf(value, step));
    case 'union':
      return step.paths.flatMap((path) => walk(path, values, meter));
    case 'exists':
      return each((value) => filterable(value).filter((item) => exists(step.path, item, meter)));
    case 'comparison':
      return each((value) => filterable(value).filter((item) => matches(step, item, meter)));
  }
}

function fieldOf(value: unknown, name: string): readonly [unknown] | undefined {
  return isObject(value) && Object.hasOwn(value, name) ? [value[name]] : undefined;
}

function childrenOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) {
    return value;
  }
  return isObject(value) ? Object.values(value) : [];
}

/** The value and all below it, as far as they are objects, lists or strings, and not empty. */
function withDescendants(value: unknown, found: unknown[]): readonly unknown[] {
  const children = childrenOf(value);
  if (children.length > 0 || (typeof value === 'string' && value !== '')) {
    found.push(value);
  }
  for (const child of children) {
    withDescendants(child, found);
  }
  return found;
}

/** Scripts rely on the failure of `{.items[0]}` for an empty list. */
function itemsOf(list: unknown, selection: StepOf<'index' | 'slice'>): readonly unknown[] {
  if (list === null) {
    return [];
  }
  if (!Array.isArray(list)) {
    throw new JsonPathError(`${goTypeOf(list)} is not array or slice`);
  }
  const { length } = list;
  const fromStart = (index: number): number => (index < 0 ? index + length : index);
  const start = fromStart(selection.kind === 'index' ? selection.index : selection.start);
  const end = selection.kind === 'index' ? start + 1 : fromStart(selection.end ?? length);
  const step = selection.kind === 'index' ? 1 : selection.step;
  if (start === end) {
    return [];
  }
  const outOfBounds = (index: number) =>
    new JsonPathError(`array index out of bounds: index ${index}, length ${length}`);
  if (start < 0 || start >= length) {
    throw outOfBounds(start);
  }
  if (end < 0 || end > length) {
    throw outOfBounds(end - 1);
  }
  if (start > end) {
    throw new JsonPathError(`starting index ${start} is greater than ending index ${end}`);
  }
  if (step <= 0) {
    throw new JsonPathError('step must be > 0');
  }
  return list.slice(start, end).filter((_, index) => index % step === 0);
}

function goTypeOf(value: unknown): string {
  if (isObject(value)) {
    return 'map[string]interface {}';
  }
  if (typeof value === 'string') {
    return 'string';
  }
  if (typeof value === 'boolean') {
    return 'bool';
  }
  return typeof value === 'bigint' || Number.isInteger(value) ? 'int64' : 'float64';
}

function filterable(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) {
    throw new JsonPathError(`${goText(value)} is not array or slice and cannot be filtered`);
  }
  return value;
}

/** A path that cannot be applied to the item does not exist in it. */
function exists(path: JsonPath, item: unknown, meter: Meter): boolean {
  meter(1);
  try {
    return walk(path, [item], meter).length > 0;
  } catch (error) {
    if (error instanceof JsonPathError && !(error instanceof JsonPathLimitError)) {
      return false;
    }
    throw error;
  }
}

function matches({ left, operator, right }: StepOf<'comparison'>, item: unknown, meter: Meter): boolean {
  meter(1);
  const operands: unknown[] = [];
  for (const path of [left, right]) {
    const values = walk(path, [item], meter);
    if (values.length === 0) {
      return false;
    }
    if (values.length > 1) {
      throw new JsonPathError('can only compare one element at a time');
    }
    operands.push(values[0]);
  }
  const order = (isEquality: boolean): number => compare(operands[0], operands[1], isEquality);
  switch (operator) {
    case '==':
      return order(true) === 0;
    case '!=':
      return order(true) !== 0;
    case '<':
      return order(false) < 0;
    case '<=':
      return order(false) <= 0;
    case '>':
      return order(false) > 0;
    case '>=':
      return order(false) >= 0;
    default:
      throw new JsonPathError(`unrecognized filter operator ${operator}`);
  }
}

/** Unlike upstream, this compares an integer with a fraction: parsed JSON does not tell 1 from 1.0. */
function compare(left: unknown, right: unknown, isEquality: boolean): number {
  if (isJsonNumber(left) && isJsonNumber(right)) {
    return byNumericValue(left, right);
  }
  if (typeof left === 'string' && typeof right === 'string') {
    return byBytes(left, right);
  }
  const areBooleans = typeof left === 'boolean' && typeof right === 'boolean';
  if (areBooleans && isEquality) {
    return Number(left) - Number(right);
  }
  const isInvalid = areBooleans || typeof left === 'object' || typeof right === 'object';
  throw new JsonPathError(`${isInvalid ? 'invalid type' : 'incompatible types'} for comparison`);
}
