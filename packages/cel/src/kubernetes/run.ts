// Evaluates the expressions of an admission policy or webhook within a shared cost budget.
// Upstream: k8s.io/apiserver/pkg/admission/plugin/cel/condition.go;
// k8s.io/apiserver/pkg/admission/plugin/cel/composition.go.
import type { Compiled } from '../program/environment.ts';
import { Failure, MapValue, type Value } from '../values/value.ts';

/** The runtime cost budgets for all expressions of one policy, and for its match conditions. */
export const POLICY_BUDGET = 10_000_000;
export const CONDITIONS_BUDGET = POLICY_BUDGET / 4;

/** A compiled expression or its compile error, with the source that messages quote. */
export interface Expression {
  readonly source: string;
  readonly compiled: Compiled;
}

export type Result = { readonly value: Value } | { readonly failure: string };

/** The cost that the remaining expressions may still incur. */
export class Budget {
  #remaining: number;

  constructor(units: number) {
    this.#remaining = units;
  }

  /** @throws OutOfBudget */
  spend(units: number): void {
    this.#remaining -= units;
    if (this.#remaining < 0) {
      throw new OutOfBudget();
    }
  }
}

export class OutOfBudget extends Error {
  override readonly name = 'OutOfBudget';

  constructor() {
    super('validation failed due to running out of cost budget, no further validation rules will be run');
  }
}

export type Variables = Readonly<Record<string, Value>>;

/** @throws OutOfBudget */
export function run({ source, compiled }: Expression, variables: Variables, budget: Budget): Result {
  if ('error' in compiled) {
    return { failure: `compilation error: ${compiled.error}` };
  }
  const outcome = compiled.program.evaluate(variables);
  budget.spend(outcome.cost);
  return 'value' in outcome ? outcome : { failure: `expression '${source}' resulted in error: ${outcome.failure}` };
}

export interface Condition extends Expression {
  readonly name: string;
}

/** Whether a request matches the conditions of a policy or webhook; `failure` if they could not be evaluated. */
export type Match = { readonly matches: boolean } | { readonly failure: string };

/** One false condition means no match, even if others fail. */
export function matchAll(conditions: readonly Condition[], variables: Variables): Match {
  const budget = new Budget(CONDITIONS_BUDGET);
  const failures = new Set<string>();
  try {
    for (const condition of conditions) {
      const result = run(condition, variables, budget);
      if ('failure' in result) {
        failures.add(result.failure);
      } else if (result.value === false) {
        return { matches: false };
      }
    }
  } catch (error) {
    if (error instanceof OutOfBudget) {
      return { failure: error.message };
    }
    throw error;
  }
  const [first, ...rest] = failures;
  if (first === undefined) {
    return { matches: true };
  }
  return { failure: rest.length === 0 ? first : `[${[first, ...rest].join(', ')}]` };
}

/** The variable `variables`. Each entry is evaluated on first use, and only once. */
export class LazyVariables extends MapValue {
  readonly #expressions: ReadonlyMap<string, Expression>;
  readonly #variables: Variables;
  readonly #budget: Budget;
  readonly #values = new Map<string, Value>();

  /** @param others the other variables that these expressions can use */
  constructor(expressions: ReadonlyMap<string, Expression>, others: Variables, budget: Budget) {
    super();
    this.#expressions = expressions;
    this.#variables = { ...others, variables: this };
    this.#budget = budget;
  }

  override get size(): number {
    return this.#expressions.size;
  }

  override get(name: Value): Value | undefined {
    const expression = typeof name === 'string' ? this.#expressions.get(name) : undefined;
    if (typeof name !== 'string' || expression === undefined) {
      return undefined;
    }
    let value = this.#values.get(name);
    if (value === undefined) {
      value = this.#evaluate(name, expression);
      this.#values.set(name, value);
    }
    return value;
  }

  override keys(): Iterable<Value> {
    return this.#expressions.keys();
  }

  override get typeName(): string {
    return 'kubernetes.variables';
  }

  #evaluate(name: string, { compiled }: Expression): Value {
    const prefix = `composited variable ${JSON.stringify(name)} fails to`;
    if ('error' in compiled) {
      return new Failure(`${prefix} compile: ${compiled.error}`);
    }
    const outcome = compiled.program.evaluate(this.#variables);
    this.#budget.spend(outcome.cost);
    return 'value' in outcome ? outcome.value : new Failure(`${prefix} evaluate: ${outcome.failure}`);
  }
}
