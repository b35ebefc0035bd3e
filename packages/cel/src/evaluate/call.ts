// Upstream: cel-go, interpreter/interpretable.go.
import { callCostFor } from '../cost/actual.ts';
import { resultSurcharge, surchargeFor } from '../cost/surcharge.ts';
import type { Overload } from '../functions/declaration.ts';
import type { Call } from '../syntax/expression.ts';
import { Failure, ListValue, MapValue, NO_OVERLOAD, Optional, Uint, type Value } from '../values/value.ts';
import { dispatch } from './dispatch.ts';
import type { Step } from './frame.ts';
import type { Planner } from './plan.ts';
import { fieldOf, selectOptional } from './select.ts';

export function planCall(planner: Planner, call: Call): Step {
  const resolved = planner.checked.calls.get(call);
  const args = resolved?.target === undefined ? call.arguments : [resolved.target, ...call.arguments];
  const steps = args.map((argument) => planner.plan(argument));
  const [first, second, third] = steps as [Step, Step, Step];
  switch (call.name) {
    case '_&&_':
      return logical(first, second, false);
    case '_||_':
      return logical(first, second, true);
    case '_?_:_':
      return (frame) => {
        const condition = first(frame);
        if (typeof condition !== 'boolean') {
          return condition instanceof Failure ? condition : NO_OVERLOAD;
        }
        return condition ? second(frame) : third(frame);
      };
    case '@not_strictly_false':
      return (frame) => {
        frame.charge(1);
        return first(frame) !== false;
      };
    case '_[_]':
      return indexed(first, second, indexValue);
    case '_[?_]':
      return indexed(first, second, optionalIndexValue);
    case '_?._':
      return indexed(first, second, selectOptional);
    case 'or':
    case 'orValue':
      return (frame) => {
        const optional = first(frame);
        if (!(optional instanceof Optional)) {
          return optional;
        }
        if (optional.value === undefined) {
          return second(frame);
        }
        return call.name === 'or' ? optional : optional.value;
      };
    default: {
      const isLiteral = args.map(({ kind }) => kind === 'literal');
      return invoke(
        resolved?.overloads[0]?.name ?? call.name,
        steps,
        isLiteral,
        dispatch(resolved?.overloads ?? [], isLiteral),
      );
    }
  }
}

/**
 * `&&` and `||` are commutative: either operand can decide the result even if the other is an error. The left one is
 * evaluated first.
 */
function logical(left: Step, right: Step, shortCircuit: boolean): Step {
  return (frame) => {
    const one = left(frame);
    if (one === shortCircuit) {
      return shortCircuit;
    }
    const other = right(frame);
    if (other === shortCircuit) {
      return shortCircuit;
    }
    if (typeof one !== 'boolean') {
      return one instanceof Failure ? one : NO_OVERLOAD;
    }
    return typeof other === 'boolean' || other instanceof Failure ? other : NO_OVERLOAD;
  };
}

function indexed(operand: Step, index: Step, find: (value: Value, index: Value) => Value): Step {
  return (frame) => {
    const value = operand(frame);
    if (value instanceof Failure) {
      return value;
    }
    const key = index(frame);
    if (key instanceof Failure) {
      return key;
    }
    frame.charge(1);
    return find(value, key);
  };
}

function indexValue(value: Value, index: Value): Value {
  if (value instanceof MapValue) {
    return fieldOf(value, index);
  }
  if (value instanceof Optional) {
    return optionalIndexValue(value, index);
  }
  if (!(value instanceof ListValue)) {
    return NO_OVERLOAD;
  }
  const position = toListIndex(index);
  if (position === undefined) {
    return new Failure(`unsupported index value`);
  }
  return position >= 0 && position < value.size ? value.at(position) : new Failure(`index out of bounds: ${position}`);
}

function optionalIndexValue(value: Value, index: Value): Value {
  const container = value instanceof Optional ? value.value : value;
  if (!(container instanceof ListValue)) {
    return selectOptional(value, index);
  }
  const position = toListIndex(index);
  if (position === undefined) {
    return NO_OVERLOAD;
  }
  return position >= 0 && position < container.size ? new Optional(container.at(position)) : Optional.none;
}

function toListIndex(index: Value): number | undefined {
  const number = index instanceof Uint ? index.value : index;
  if (typeof number === 'bigint') {
    return Number(number);
  }
  return typeof number === 'number' && Number.isInteger(number) ? number : undefined;
}

function invoke(name: string, steps: readonly Step[], isLiteral: readonly boolean[], call: Overload['call']): Step {
  const callCost = callCostFor(name);
  const surcharge = surchargeFor(name);
  return (frame) => {
    const args: Value[] = [];
    for (const step of steps) {
      const value = step(frame);
      if (value instanceof Failure) {
        return value;
      }
      args.push(value);
    }
    if (surcharge !== undefined) {
      frame.charge(surcharge(args, isLiteral));
    }
    const result = call(...args);
    frame.charge(callCost === undefined ? 1 : callCost(args, result));
    if (surcharge !== undefined) {
      frame.charge(resultSurcharge(result));
    }
    return result;
  };
}
