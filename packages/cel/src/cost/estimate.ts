// Upstream: cel-go, checker/cost.go.
import type { Checked } from '../check/checker.ts';
import {
  ACCUMULATOR,
  type Call,
  type Comprehension,
  type Expression,
  type ListLiteral,
  type MapLiteral,
  type Select,
} from '../syntax/expression.ts';
import { DYN, optionalValue, type Type } from '../types/type.ts';
import { sizeOf } from '../values/value.ts';
import { LIST, MAP, OBJECT } from './actual.ts';
import { estimateCall, type Operand } from './call-estimate.ts';
import { add, exactly, multiply, NOTHING, ONE, type Range, UNKNOWN, union } from './range.ts';

/**
 * The maximum size of the value at a path from a variable, made of field names, `@items`, `@keys` and `@values`.
 * Undefined if no schema describes it.
 */
export type SizeMax = (path: readonly string[]) => number | undefined;

/**
 * The minimum and maximum cost of an expression, for any values of its variables. This decides which rules a CRD may
 * have, so it equals upstream's estimate exactly, including its oddities.
 */
export function estimateCost(checked: Checked, sizeMax: SizeMax): Range {
  return new Estimator(checked, sizeMax).cost(checked.expression);
}

/** The sizes of the keys and values in a list or map. */
interface Contents {
  readonly kind: 'list' | 'map';
  readonly key: Range;
  readonly value: Range;
}

interface Local {
  readonly path: readonly string[];
  readonly size: Range | undefined;
  readonly contents: Contents | undefined;
}

class Estimator {
  readonly #checked: Checked;
  readonly #sizeMax: SizeMax;
  readonly #paths = new Map<Expression, readonly string[]>();
  readonly #sizes = new Map<Expression, Range>();
  readonly #contents = new Map<Expression, Contents>();
  readonly #locals: (readonly [string, Local])[] = [];

  constructor(checked: Checked, sizeMax: SizeMax) {
    this.#checked = checked;
    this.#sizeMax = sizeMax;
  }

  cost(expression: Expression): Range {
    switch (expression.kind) {
      case 'literal':
        return NOTHING;
      case 'identifier':
        this.#paths.set(expression, this.#local(expression.name)?.path ?? [expression.name]);
        return ONE;
      case 'select':
        return this.#select(expression);
      case 'call':
        return this.#call(expression);
      case 'list':
        return this.#list(expression);
      case 'map':
        return this.#map(expression);
      case 'object':
        return add(...expression.fields.map(({ value }) => this.cost(value)), exactly(OBJECT));
      case 'comprehension':
        return expression.accumulator === ACCUMULATOR ? this.#comprehension(expression) : this.#bind(expression);
    }
  }

  #local(name: string): Local | undefined {
    return this.#locals.findLast(([known]) => known === name)?.[1];
  }

  #typeOf(expression: Expression): Type {
    return this.#checked.types.get(expression) ?? DYN;
  }

  #select(expression: Select): Range {
    const name = this.#checked.names.get(expression);
    if (name !== undefined) {
      this.#paths.set(expression, [name]);
      return ONE;
    }
    const operand = this.cost(expression.operand);
    if (expression.presence) {
      return operand;
    }
    this.#paths.set(expression, [...this.#pathOf(expression.operand), expression.field]);
    const { kind } = this.#typeOf(expression.operand);
    return kind === 'map' || kind === 'object' ? add(operand, ONE) : operand;
  }

  #pathOf(expression: Expression): readonly string[] {
    const local = expression.kind === 'identifier' ? this.#local(expression.name) : undefined;
    return local?.path ?? this.#paths.get(expression) ?? [];
  }

  #operand(expression: Expression): Operand {
    const path = this.#pathOf(expression);
    return {
      expression,
      type: this.#typeOf(expression),
      path: path[0] === ACCUMULATOR ? [] : path,
      size: this.#sizeOf(expression),
    };
  }

  #call(call: Call): Range {
    const resolved = this.#checked.calls.get(call);
    if (call.name === 'dyn') {
      return this.#dyn(call);
    }
    const costs = call.arguments.map((argument) => this.cost(argument));
    const args = call.arguments.map((argument) => this.#operand(argument));
    if (resolved === undefined) {
      return add(...costs, ONE);
    }
    const target = resolved.target === undefined ? undefined : this.cost(resolved.target);
    const receiver = resolved.target === undefined ? undefined : this.#operand(resolved.target);
    let cost: Range | undefined;
    let size: Range | undefined;
    for (const overload of resolved.overloads) {
      const estimate = estimateCall({ overload, receiver, args, costs, sizeMax: this.#sizeMax });
      cost = cost === undefined ? estimate.cost : union(cost, estimate.cost);
      if (estimate.size !== undefined) {
        size = size === undefined ? estimate.size : union(size, estimate.size);
      }
    }
    this.#keepContents(call);
    if (call.name === '_[_]') {
      size = this.#element(call);
    }
    const known = size ?? this.#sizeOf(call);
    if (known !== undefined) {
      this.#sizes.set(call, known);
    }
    return add(target ?? NOTHING, cost ?? NOTHING);
  }

  /** `dyn(x)` only disables type checking, so it keeps the sizes of `x`. */
  #dyn(call: Call): Range {
    const [inner] = call.arguments as [Expression];
    const cost = add(this.cost(inner), ONE);
    this.#copy(call, inner);
    return cost;
  }

  #element(call: Call): Range | undefined {
    const [from] = call.arguments as [Expression];
    const contents = this.#contentsOf(from);
    this.#paths.set(call, [...this.#pathOf(from), this.#typeOf(from).kind === 'list' ? '@items' : '@values']);
    return contents?.value;
  }

  /** The elements of a concatenation or a conditional come from one of its operands. */
  #keepContents(call: Call): void {
    if (call.name !== '_+_' && call.name !== '_?_:_') {
      return;
    }
    const [one, other] = call.arguments.slice(-2).map((argument) => this.#contentsOf(argument));
    if (one === undefined || other === undefined) {
      return;
    }
    this.#contents.set(call, { kind: one.kind, key: union(one.key, other.key), value: union(one.value, other.value) });
  }

  #list(list: ListLiteral): Range {
    const costs = list.elements.map(({ value }) => this.cost(value));
    const sizes = list.elements.map(({ value }) => this.#sizeOf(value) ?? UNKNOWN);
    this.#contents.set(list, { kind: 'list', key: ONE, value: unionOf(sizes) });
    return add(...costs, exactly(LIST));
  }

  #map(map: MapLiteral): Range {
    const costs = map.entries.flatMap(({ key, value }) => [this.cost(key), this.cost(value)]);
    const key = unionOf(map.entries.map((entry) => this.#sizeOf(entry.key) ?? UNKNOWN));
    const value = unionOf(map.entries.map((entry) => this.#sizeOf(entry.value) ?? UNKNOWN));
    this.#contents.set(map, { kind: 'map', key, value });
    return add(...costs, exactly(MAP));
  }

  #comprehension(comprehension: Comprehension): Range {
    const range = this.cost(comprehension.range);
    const start = this.cost(comprehension.start);
    this.#locals.push([comprehension.accumulator, this.#asLocal(comprehension.start)]);
    const elements = this.#elements(comprehension);
    this.#locals.push(...elements);
    const condition = this.cost(comprehension.condition);
    const step = this.cost(comprehension.step);
    this.#locals.length -= elements.length;
    const result = this.cost(comprehension.result);
    this.#locals.pop();
    const count = this.#sizeOf(comprehension.range) ?? UNKNOWN;
    if (comprehension.start.kind === 'literal') {
      this.#sizes.set(comprehension, ONE);
    }
    if (comprehension.start.kind === 'list' || comprehension.start.kind === 'map') {
      this.#sizes.set(comprehension, count);
      const contents = this.#contentsOf(comprehension.step);
      if (contents !== undefined) {
        this.#contents.set(comprehension, contents);
      }
    }
    return add(range, start, result, multiply(count, add(step, condition)));
  }

  #elements({ variables, range }: Comprehension): readonly (readonly [string, Local])[] {
    const path = this.#pathOf(range);
    const contents = this.#contentsOf(range);
    const isList = (contents?.kind ?? this.#typeOf(range).kind) === 'list';
    const key = { path: [...path, isList ? '@indices' : '@keys'], size: contents?.key, contents: undefined };
    const value = { path: [...path, isList ? '@items' : '@values'], size: contents?.value, contents: undefined };
    const [first = '', second] = variables;
    if (second === undefined) {
      return [[first, isList ? value : key]];
    }
    return [
      [first, key],
      [second, value],
    ];
  }

  /** A comprehension over an empty list, which only binds a name (`cel.bind`, `optMap`). */
  #bind(comprehension: Comprehension): Range {
    const start = add(this.cost(comprehension.range), this.cost(comprehension.start));
    this.#locals.push([comprehension.accumulator, this.#asLocal(comprehension.start)]);
    const result = this.cost(comprehension.result);
    this.#locals.pop();
    this.#copy(comprehension, comprehension.result);
    return add(start, result);
  }

  #asLocal(expression: Expression): Local {
    return { path: this.#pathOf(expression), size: this.#sizeOf(expression), contents: this.#contentsOf(expression) };
  }

  #copy(to: Expression, from: Expression): void {
    const size = this.#sizeOf(from);
    const contents = this.#contentsOf(from);
    if (size !== undefined) {
      this.#sizes.set(to, size);
    }
    if (contents !== undefined) {
      this.#contents.set(to, contents);
    }
  }

  #contentsOf(expression: Expression): Contents | undefined {
    const known = this.#contents.get(expression);
    return known ?? (expression.kind === 'identifier' ? this.#local(expression.name)?.contents : undefined);
  }

  #sizeOf(expression: Expression): Range | undefined {
    const known = this.#sizes.get(expression) ?? literalSize(expression);
    if (known !== undefined) {
      return known;
    }
    const path = this.#pathOf(expression);
    const max = path.length === 0 ? undefined : this.#sizeMax(path);
    if (max !== undefined) {
      return { min: 0, max };
    }
    if (isScalar(this.#typeOf(expression))) {
      return ONE;
    }
    return expression.kind === 'identifier' ? this.#local(expression.name)?.size : undefined;
  }
}

const unionOf = (sizes: readonly Range[]): Range => sizes.reduce((all, size) => union(all, size), sizes[0] ?? NOTHING);

function literalSize(expression: Expression): Range | undefined {
  if (expression.kind === 'literal') {
    return exactly(sizeOf(expression.value));
  }
  if (expression.kind === 'list') {
    return exactly(expression.elements.length);
  }
  return expression.kind === 'map' ? exactly(expression.entries.length) : undefined;
}

function isScalar(type: Type): boolean {
  const inside = optionalValue(type);
  if (inside !== undefined) {
    return isScalar(inside);
  }
  return ['bool', 'double', 'duration', 'int', 'timestamp', 'uint'].includes(type.kind);
}
