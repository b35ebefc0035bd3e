// JSONPath as kubectl and CRD printer columns use it: `.spec.ports[0].name`, `.a[?(@.b=="c")].d`.
// Upstream: k8s.io/client-go/util/jsonpath/jsonpath.go.
import { byBytes, byNumericValue, isJsonNumber, isObject, jsonInteger } from '@wherry/formats';

/** An invalid path. The message quotes the text that could not be parsed. */
export class JsonPathSyntaxError extends Error {
  override readonly name = 'JsonPathSyntaxError';
}

type Step =
  | { readonly kind: 'fields'; readonly names: readonly string[] }
  | { readonly kind: 'wildcard' }
  | { readonly kind: 'descend' }
  | {
      readonly kind: 'slice';
      readonly start: number | undefined;
      readonly end: number | undefined;
      readonly step: number;
    }
  | { readonly kind: 'index'; readonly indexes: readonly number[] }
  | { readonly kind: 'filter'; readonly left: readonly Step[]; readonly operator: string; readonly right: Operand };
type Operand =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'path'; readonly steps: readonly Step[] };

export type JsonPath = readonly Step[];

const LENGTH_MAX = 4_096;

/** A path that visits too many values: `..`, `[0,0]` and filters multiply them. */
export class JsonPathLimitError extends Error {
  override readonly name = 'JsonPathLimitError';
}

/**
 * Counts the values that a step has yielded.
 * @throws JsonPathLimitError
 */
type Meter = (count: number) => void;

/**
 * All values at a path.
 * @throws JsonPathLimitError
 */
export function valuesAtPath(path: JsonPath, value: unknown, visitsMax = 10_000_000): readonly unknown[] {
  let visits = 0;
  return walk(path, value, (count) => {
    visits += count;
    if (visits > visitsMax) throw new JsonPathLimitError(`the path visits more than ${visitsMax} values`);
  });
}

/** The value of a quoted string literal. */
export function unquoted(text: string): string {
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };
  return text.slice(1, -1).replace(/\\(.)/g, (_, character: string) => escapes[character] ?? character);
}

/** @throws JsonPathSyntaxError */
export function parseJsonPath(text: string): JsonPath {
  if (text.length > LENGTH_MAX) throw new JsonPathSyntaxError(`a path has at most ${LENGTH_MAX} characters`);
  const steps: Step[] = [];
  let rest = text.replace(/^[$@]/, '');
  while (rest !== '') {
    const field = /^\.((?:[^.[\\]|\\.)+)/.exec(rest);
    if (rest.startsWith('..')) {
      steps.push({ kind: 'descend' });
      rest = rest.slice(1);
      if (rest === '.') throw new JsonPathSyntaxError(`"${text}" ends in ".."`);
    } else if (field !== null) {
      const name = (field[1] ?? '').replace(/\\(.)/g, '$1');
      steps.push(name === '*' ? { kind: 'wildcard' } : { kind: 'fields', names: [name] });
      rest = rest.slice(field[0].length);
    } else if (rest.startsWith('[')) {
      const close = closingBracket(rest);
      steps.push(parseBracket(rest.slice(1, close).trim()));
      rest = rest.slice(close + 1);
    } else if (rest === '.') rest = '';
    else throw new JsonPathSyntaxError(`unrecognized path "${rest}" in "${text}"`);
  }
  return steps;
}

function closingBracket(text: string): number {
  let depth = 0;
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    const character = text[at] ?? '';
    if (quote !== '') quote = character === quote ? '' : quote;
    else if (character === '"' || character === "'") quote = character;
    else if (character === '[') depth++;
    else if (character === ']' && --depth === 0) return at;
  }
  throw new JsonPathSyntaxError(`unterminated array in "${text}"`);
}

function parseBracket(text: string): Step {
  if (text === '*') return { kind: 'wildcard' };
  if (/^["']/.test(text)) return { kind: 'fields', names: quotedNames(text) };
  const filter = /^\?\((.*)\)$/s.exec(text);
  if (filter !== null) return parseFilter(filter[1] ?? '');
  if (/^-?\d+(\s*,\s*-?\d+)*$/.test(text)) return { kind: 'index', indexes: text.split(',').map(Number) };
  const slice = /^(-?\d*):(-?\d*)(?::(\d+))?$/.exec(text);
  if (slice === null) throw new JsonPathSyntaxError(`invalid array index "${text}"`);
  const bound = (part: string | undefined) => (part === undefined || part === '' ? undefined : Number(part));
  return { kind: 'slice', start: bound(slice[1]), end: bound(slice[2]), step: bound(slice[3]) ?? 1 };
}

/** `'a'` or `'a','b'`. */
function quotedNames(text: string): readonly string[] {
  const names = [...text.matchAll(/'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"/g)];
  return names.map(([, single, double]) => (single ?? double ?? '').replace(/\\(.)/g, '$1'));
}

function parseFilter(text: string): Step {
  const match = /^(@.*?)(==|!=|<=|>=|<|>)(.+)$/s.exec(text.trim());
  if (match === null)
    return {
      kind: 'filter',
      left: parseJsonPath(text.trim()),
      operator: 'exists',
      right: { kind: 'value', value: true },
    };
  const [, left = '', operator = '', right = ''] = match;
  return { kind: 'filter', left: parseJsonPath(left.trim()), operator, right: operand(right.trim()) };
}

function operand(text: string): Operand {
  if (text.startsWith('@')) return { kind: 'path', steps: parseJsonPath(text) };
  if (/^["']/.test(text)) return { kind: 'value', value: unquoted(text) };
  if (text === 'true' || text === 'false') return { kind: 'value', value: text === 'true' };
  const value = /^-?\d{1,19}$/.test(text) ? jsonInteger(text) : Number(text);
  if (Number.isNaN(value)) throw new JsonPathSyntaxError(`unrecognized operand "${text}"`);
  return { kind: 'value', value };
}

function walk(steps: readonly Step[], root: unknown, meter: Meter): readonly unknown[] {
  let values = [root];
  for (const step of steps) {
    if (values.length === 0) break;
    values = values.flatMap((value) => {
      const results = applyStep(step, value, meter);
      meter(1 + results.length);
      return results;
    });
  }
  return values;
}

function withDescendants(value: unknown, found: unknown[]): readonly unknown[] {
  found.push(value);
  for (const child of childrenOf(value)) withDescendants(child, found);
  return found;
}

function applyStep(step: Step, value: unknown, meter: Meter): readonly unknown[] {
  switch (step.kind) {
    case 'fields':
      return isObject(value) ? step.names.filter((name) => Object.hasOwn(value, name)).map((name) => value[name]) : [];
    case 'wildcard':
      return childrenOf(value);
    case 'descend':
      return withDescendants(value, []);
    case 'index':
      return Array.isArray(value)
        ? step.indexes.map((index) => value.at(index)).filter((item) => item !== undefined)
        : [];
    case 'slice':
      return Array.isArray(value)
        ? value.slice(step.start ?? 0, step.end).filter((_, index) => index % step.step === 0)
        : [];
    case 'filter':
      return childrenOf(value).filter((child) => matchesFilter(step, child, meter));
  }
}

function matchesFilter(step: Step & { readonly kind: 'filter' }, child: unknown, meter: Meter): boolean {
  meter(1);
  const left = walk(step.left, child, meter);
  if (step.operator === 'exists') return left.length > 0;
  const right = step.right.kind === 'value' ? step.right.value : walk(step.right.steps, child, meter)[0];
  return left.length > 0 && compare(left[0], step.operator, right);
}

function compare(left: unknown, operator: string, right: unknown): boolean {
  if (operator === '==') return left === right;
  if (operator === '!=') return left !== right;
  let order: number;
  if (isJsonNumber(left) && isJsonNumber(right)) order = byNumericValue(left, right);
  else if (typeof left === 'string' && typeof right === 'string') order = byBytes(left, right);
  else return false;
  return operator === '<' ? order < 0 : operator === '>' ? order > 0 : operator === '<=' ? order <= 0 : order >= 0;
}

function childrenOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return isObject(value) ? Object.values(value) : [];
}
