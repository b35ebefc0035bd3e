import type { Value } from '../values/value.ts';

/** The state of one evaluation: its variables and its cost so far. */
export class Frame {
  readonly variables: Readonly<Record<string, Value>>;
  /** The variables of comprehensions, by the slot that the planner assigned. */
  readonly locals: Value[] = [];
  readonly #costMax: number;
  cost = 0;

  constructor(variables: Readonly<Record<string, Value>>, costMax: number) {
    this.variables = variables;
    this.#costMax = costMax;
  }

  /** @throws CostExceeded, which an expression cannot absorb as it can a Failure */
  charge(cost: number): void {
    this.cost += cost;
    if (this.cost > this.#costMax) {
      throw new CostExceeded();
    }
  }
}

export class CostExceeded extends Error {
  override readonly name = 'CostExceeded';

  constructor() {
    super('operation cancelled: actual cost limit exceeded');
  }
}

/** A subexpression, compiled to a closure. */
export type Step = (frame: Frame) => Value;
