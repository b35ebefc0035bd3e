import type { Compiled } from '../program/environment.ts';
import { Failure, MapValue, type Value } from '../values/value.ts';

/** What the expressions of one policy may cost together, and what the conditions before them may, in upstream's units. */
export const POLICY_BUDGET = 10_000_000;
export const CONDITIONS_BUDGET = POLICY_BUDGET / 4;

/** An expression with its text, which messages repeat, or why it could not be compiled. */
export interface Expression {
  readonly source: string;
  readonly compiled: Compiled;
}

export type Result = { readonly value: Value } | { readonly failure: string };

/** What is left for the expressions that follow. */
export class Budget {
  #left: number;

  constructor(units: number) {
    this.#left = units;
  }

  /** @throws OutOfBudget */
  spend(units: number): void {
    this.#left -= units;
    if (this.#left < 0) throw new OutOfBudget();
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
  if ('refusal' in compiled) return { failure: `compilation error: ${compiled.refusal}` };
  const outcome = compiled.program.evaluate(variables);
  budget.spend(outcome.cost);
  return 'value' in outcome ? outcome : { failure: `expression '${source}' resulted in error: ${outcome.failure}` };
}

export interface Condition extends Expression {
  readonly name: string;
}

/** Whether a request is one that a policy or webhook wants to see; `failure` when that cannot be told. */
export type Match = { readonly matches: boolean } | { readonly failure: string };

/** One condition that does not hold is enough, whatever became of the others. */
export function matchAll(conditions: readonly Condition[], variables: Variables): Match {
  const budget = new Budget(CONDITIONS_BUDGET);
  const failures = new Set<string>();
  try {
    for (const condition of conditions) {
      const result = run(condition, variables, budget);
      if ('failure' in result) failures.add(result.failure);
      else if (result.value === false) return { matches: false };
    }
  } catch (error) {
    if (error instanceof OutOfBudget) return { failure: error.message };
    throw error;
  }
  const [first, ...rest] = failures;
  if (first === undefined) return { matches: true };
  return { failure: rest.length === 0 ? first : `[${[first, ...rest].join(', ')}]` };
}

/** The variable `variables`: each of its expressions is evaluated when it is first asked for, and once. */
export class LazyVariables extends MapValue {
  readonly #expressions: ReadonlyMap<string, Expression>;
  readonly #variables: Variables;
  readonly #budget: Budget;
  readonly #values = new Map<string, Value>();

  /** @param others the variables that these expressions see, beside one another */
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
    if (typeof name !== 'string' || expression === undefined) return undefined;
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
    const why = `composited variable ${JSON.stringify(name)} fails to`;
    if ('refusal' in compiled) return new Failure(`${why} compile: ${compiled.refusal}`);
    const outcome = compiled.program.evaluate(this.#variables);
    this.#budget.spend(outcome.cost);
    return 'value' in outcome ? outcome.value : new Failure(`${why} evaluate: ${outcome.failure}`);
  }
}
