import type { MatchCondition } from '@wherry/api';
import { admissionEnvironment, BOOL, type Condition, compileTo, type Environment } from '@wherry/cel';

/** Compiling takes about 0.3 ms per condition, so callers keep the result. */
export function compileConditions(
  conditions: readonly MatchCondition[] = [],
  environment?: Environment,
): readonly Condition[] {
  if (conditions.length === 0) {
    return [];
  }
  const resolved = environment ?? admissionEnvironment({ authorizer: true });
  return conditions.map(({ name, expression }) => ({
    name,
    source: expression,
    compiled: compileTo(resolved, expression, [BOOL]),
  }));
}
