import { Budget, LazyVariables, POLICY_BUDGET, type Variables } from '@wherry/cel';
import type { CompiledPolicy } from './compiled-policy.ts';

/**
 * Evaluates expressions under one cost budget. They share the policy's variables, each of which is evaluated at most
 * once.
 */
export function withBudget<T>(
  { variables }: CompiledPolicy,
  others: Variables,
  use: (all: Variables, budget: Budget) => T,
): T {
  const budget = new Budget(POLICY_BUDGET);
  const all = variables.size === 0 ? others : { ...others, variables: new LazyVariables(variables, others, budget) };
  return use(all, budget);
}
