import type { Value } from '../values/value.ts';

/** The syntax tree after macro expansion, in the shape of cel-go's. `offset` is a position in the source. */
export type Expression =
  Literal | Identifier | Select | Call | ListLiteral | MapLiteral | ObjectLiteral | Comprehension;

export interface Literal {
  readonly kind: 'literal';
  readonly offset: number;
  readonly value: Value;
}

export interface Identifier {
  readonly kind: 'identifier';
  readonly offset: number;
  readonly name: string;
}

/** `operand.field`, or `has(operand.field)` with `presence`. */
export interface Select {
  readonly kind: 'select';
  readonly offset: number;
  readonly operand: Expression;
  readonly field: string;
  readonly presence: boolean;
}

/** A call of a function, method or operator. Operators have names such as `_+_`. */
export interface Call {
  readonly kind: 'call';
  readonly offset: number;
  readonly name: string;
  readonly target: Expression | undefined;
  readonly arguments: readonly Expression[];
}

export interface ListLiteral {
  readonly kind: 'list';
  readonly offset: number;
  readonly elements: readonly { readonly value: Expression; readonly optional: boolean }[];
}

export interface MapLiteral {
  readonly kind: 'map';
  readonly offset: number;
  readonly entries: readonly { readonly key: Expression; readonly value: Expression; readonly optional: boolean }[];
}

export interface ObjectLiteral {
  readonly kind: 'object';
  readonly offset: number;
  readonly typeName: string;
  readonly fields: readonly {
    readonly offset: number;
    readonly name: string;
    readonly value: Expression;
    readonly optional: boolean;
  }[];
}

/**
 * A comprehension: a loop over `range` that stops when `condition` is false. Macros such as `all` and `map` expand to
 * it.
 */
export interface Comprehension {
  readonly kind: 'comprehension';
  readonly offset: number;
  readonly range: Expression;
  /** The iteration variables: the element, or the index or key and then the value. */
  readonly variables: readonly string[];
  /** The name of the accumulator in `condition`, `step` and `result`. */
  readonly accumulator: string;
  readonly start: Expression;
  readonly condition: Expression;
  readonly step: Expression;
  readonly result: Expression;
}

/** The accumulator of macros. It is not a valid identifier, so it cannot collide with a variable. */
export const ACCUMULATOR = '@result';

/** The call of an operator or global function. */
export function call(name: string, offset: number, ...args: readonly Expression[]): Call {
  return { kind: 'call', offset, name, target: undefined, arguments: args };
}

/** The dotted name `a.b.c`, if the expression consists only of selections on an identifier. */
export function qualifiedName(expression: Expression): string | undefined {
  if (expression.kind === 'identifier') {
    return expression.name;
  }
  if (expression.kind !== 'select' || expression.presence) {
    return undefined;
  }
  const prefix = qualifiedName(expression.operand);
  return prefix === undefined ? undefined : `${prefix}.${expression.field}`;
}

/** All subexpressions in pre-order, starting with the expression itself. */
export function* walk(expression: Expression): Generator<Expression> {
  const waiting = [expression];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    yield next;
    for (const child of children(next).toReversed()) {
      waiting.push(child);
    }
  }
}

export function children(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'literal':
    case 'identifier':
      return [];
    case 'select':
      return [expression.operand];
    case 'call':
      return expression.target === undefined ? expression.arguments : [expression.target, ...expression.arguments];
    case 'list':
      return expression.elements.map((element) => element.value);
    case 'map':
      return expression.entries.flatMap((entry) => [entry.key, entry.value]);
    case 'object':
      return expression.fields.map((field) => field.value);
    case 'comprehension':
      return [expression.range, expression.start, expression.condition, expression.step, expression.result];
  }
}
