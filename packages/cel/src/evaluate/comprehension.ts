// Evaluates comprehensions.
// Upstream: cel-go, interpreter/interpretable.go, evalFold.
import { LIST } from '../cost/actual.ts';
import type { Call, Comprehension, Expression } from '../syntax/expression.ts';
import { ArrayList, EntryMap, Failure, ListValue, MapValue, NO_OVERLOAD, type Value } from '../values/value.ts';
import type { Frame, Step } from './frame.ts';
import type { Planner } from './plan.ts';

export function planComprehension(planner: Planner, comprehension: Comprehension): Step {
  const range = planner.plan(comprehension.range);
  const start = planner.plan(comprehension.start);
  return planner.within([comprehension.accumulator], ([accumulator = 0]) => {
    const loop = planner.within(comprehension.variables, (slots) => ({
      slots,
      condition: planner.plan(comprehension.condition),
      step: planStep(planner, comprehension.step, comprehension.accumulator, accumulator),
    }));
    const result = planner.plan(comprehension.result);
    return (frame) => {
      const iterable = range(frame);
      if (iterable instanceof Failure) {
        return iterable;
      }
      const outer = frame.locals[accumulator];
      frame.locals[accumulator] = mutableAccumulator(start(frame));
      const failure = run(frame, { ...loop, accumulator }, iterable);
      const value = failure ?? result(frame);
      frame.locals[accumulator] = outer as Value;
      return value;
    };
  });
}

interface Loop {
  readonly slots: readonly number[];
  readonly condition: Step;
  readonly step: Step;
  readonly accumulator: number;
}

function run(frame: Frame, { slots, condition, step, accumulator }: Loop, iterable: Value): Failure | undefined {
  const [first = 0, second] = slots;
  for (const [key, value] of elements(iterable, second !== undefined)) {
    frame.locals[first] = key;
    if (second !== undefined) {
      frame.locals[second] = value;
    }
    if (condition(frame) !== true) {
      break;
    }
    frame.locals[accumulator] = step(frame);
  }
  return iterable instanceof ListValue || iterable instanceof MapValue ? undefined : NO_OVERLOAD;
}

function* elements(iterable: Value, pairs: boolean): Iterable<readonly [Value, Value]> {
  if (iterable instanceof ListValue) {
    for (let index = 0; index < iterable.size; index += 1) {
      const element = iterable.at(index);
      yield pairs ? [BigInt(index), element] : [element, null];
    }
  } else if (iterable instanceof MapValue) {
    for (const key of iterable.keys()) {
      yield [key, pairs ? (iterable.get(key) as Value) : null];
    }
  }
}

/** An accumulator that a comprehension appends to in place. Copying it at each step would take quadratic time. */
class MutableList extends ListValue {
  readonly values: Value[] = [];

  override get size(): number {
    return this.values.length;
  }

  override at(index: number): Value {
    return this.values[index] as Value;
  }
}

function mutableAccumulator(start: Value): Value {
  if (start instanceof ArrayList && start.size === 0) {
    return new MutableList();
  }
  return start;
}

/** Plans a loop step. One that appends or inserts into the accumulator does so in place. */
function planStep(planner: Planner, step: Expression, name: string, slot: number): Step {
  if (step.kind === 'call' && step.name === '_?_:_') {
    const [condition, ifTrue, ifFalse] = step.arguments as [Expression, Expression, Expression];
    if (ifFalse.kind === 'identifier' && ifFalse.name === name) {
      return planFilter(planner, { condition, ifTrue, name, slot });
    }
  }
  const added = step.kind === 'call' ? appendedElement(step, name) : undefined;
  if (added !== undefined) {
    return append(planner.plan(added), slot);
  }
  if (step.kind === 'call' && step.name === 'cel.@mapInsert') {
    return insert(planner, step, slot);
  }
  return planner.plan(step);
}

interface Filter {
  readonly condition: Expression;
  readonly ifTrue: Expression;
  readonly name: string;
  readonly slot: number;
}

function planFilter(planner: Planner, { condition, ifTrue, name, slot }: Filter): Step {
  const predicate = planner.plan(condition);
  const add = planStep(planner, ifTrue, name, slot);
  return (frame) => {
    const before = frame.locals[slot] as Value;
    if (before instanceof Failure) {
      return before;
    }
    const isSelected = predicate(frame);
    if (isSelected instanceof Failure) {
      return isSelected;
    }
    if (typeof isSelected !== 'boolean') {
      return NO_OVERLOAD;
    }
    if (isSelected) {
      return add(frame);
    }
    frame.charge(1);
    return before;
  };
}

function appendedElement(step: Call, name: string): Expression | undefined {
  const [to, added] = step.arguments;
  if (step.name !== '_+_' || to?.kind !== 'identifier' || to.name !== name || added?.kind !== 'list') {
    return undefined;
  }
  return added.elements[0]?.value;
}

function append(element: Step, slot: number): Step {
  return (frame) => {
    const accumulator = frame.locals[slot] as Value;
    if (!(accumulator instanceof MutableList)) {
      return accumulator;
    }
    const value = element(frame);
    if (value instanceof Failure) {
      return value;
    }
    frame.charge(LIST + 2);
    accumulator.values.push(value);
    return accumulator;
  };
}

function insert(planner: Planner, step: Call, slot: number): Step {
  const [key, value] = step.arguments.slice(1).map((argument) => planner.plan(argument)) as [Step, Step | undefined];
  return (frame) => {
    const accumulator = frame.locals[slot] as Value;
    if (!(accumulator instanceof EntryMap)) {
      return accumulator;
    }
    const first = key(frame);
    if (first instanceof Failure) {
      return first;
    }
    const second = value?.(frame);
    if (second instanceof Failure) {
      return second;
    }
    frame.charge(2);
    const entries = second === undefined ? mapEntries(first) : [[first, second] as const];
    if (entries === undefined) {
      return NO_OVERLOAD;
    }
    for (const [entryKey, entryValue] of entries) {
      if (!accumulator.insert(entryKey, entryValue)) {
        return new Failure(`insert failed: key ${String(entryKey)} already exists`);
      }
    }
    return accumulator;
  };
}

const mapEntries = (map: Value): readonly (readonly [Value, Value])[] | undefined =>
  map instanceof MapValue ? [...map.keys()].map((key) => [key, map.get(key) as Value] as const) : undefined;
