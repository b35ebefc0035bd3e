// Upstream: cel-go, ext/formatting.go.
import { clauseProblem, expandFormat } from '../functions/format-clauses.ts';
import type { Call } from '../syntax/expression.ts';
import type { Issue } from '../syntax/issue.ts';
import { DYN, isDynamic, typeName } from '../types/type.ts';
import { Failure } from '../values/value.ts';
import type { Checked } from './checker.ts';

/** Checks a literal format string against a literal list of arguments: `'%d'.format([…])`. */
export function checkFormat(
  { name, target, arguments: [list], offset }: Call,
  types: Checked['types'],
): readonly Issue[] {
  if (name !== 'format' || target?.kind !== 'literal' || typeof target.value !== 'string') {
    return [];
  }
  if (list?.kind !== 'list') {
    return [];
  }
  const count = list.elements.length;
  let used = 0;
  let at = offset;
  const result = expandFormat(target.value, count, (index, clause) => {
    used = index + 1;
    const value = list.elements[index]?.value;
    const type = (value === undefined ? undefined : types.get(value)) ?? DYN;
    // Upstream does not check a clause that has a precision.
    const problem =
      isDynamic(type) || clause.precision !== undefined ? undefined : clauseProblem(clause, typeName(type));
    if (problem !== undefined) {
      at = value?.offset ?? at;
    }
    return problem ?? '';
  });
  if (result instanceof Failure) {
    return [{ message: result.message, offset: at }];
  }
  if (used === count) {
    return [];
  }
  const message = `too many arguments supplied to string.format (expected ${used}, got ${count})`;
  return [{ message, offset }];
}
