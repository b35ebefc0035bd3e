import type { Checked } from '../check/checker.ts';
import { patternProblem } from '../functions/patterns.ts';
import { type Call, type Expression, walk } from '../syntax/expression.ts';
import { Failure } from '../values/value.ts';
import { Frame } from './frame.ts';
import { Planner } from './plan.ts';

const CONVERSIONS = new Set(['bool', 'bytes', 'double', 'duration', 'int', 'string', 'timestamp', 'uint']);
const SEARCHES = new Set(['find', 'findAll']);

/**
 * Upstream folds conversions of constants and compiles literal patterns when it builds the program, and rejects the
 * expression if that fails. Returns that error, if any.
 */
export function constantFailure(checked: Checked): string | undefined {
  for (const part of walk(checked.expression)) {
    const failure = part.kind === 'call' ? callFailure(part, checked) : undefined;
    if (failure !== undefined) {
      return failure;
    }
  }
  return undefined;
}

function callFailure(call: Call, checked: Checked): string | undefined {
  const [first] = call.arguments;
  if (SEARCHES.has(call.name) && first?.kind === 'literal' && typeof first.value === 'string') {
    return patternProblem(first.value);
  }
  const folded = isConversion(call) && new Planner(checked).plan(call)(new Frame({}, Number.POSITIVE_INFINITY));
  return folded instanceof Failure ? folded.message : undefined;
}

/** Whether the expression converts a literal, directly or through other conversions. */
function isConversion(expression: Expression): boolean {
  if (expression.kind !== 'call' || !CONVERSIONS.has(expression.name)) {
    return false;
  }
  const [first, ...others] = expression.arguments;
  return first !== undefined && others.length === 0 && (first.kind === 'literal' || isConversion(first));
}
