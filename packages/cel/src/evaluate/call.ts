import { priceOf } from '../cost/actual.ts';
import { surchargeOf } from '../cost/surcharge.ts';
import type { Overload } from '../functions/declaration.ts';
import type { Call } from '../syntax/expression.ts';
import { isDynamic, parametersOf, type Type } from '../types/type.ts';
import { Failure, isOfType, ListValue, MapValue, NO_OVERLOAD, Optional, Uint, type Value } from '../values/value.ts';
import type { Step } from './frame.ts';
import { fieldOf, type Planner, selectOptional } from './plan.ts';

export function planCall(planner: Planner, call: Call): Step {
  const resolved = planner.checked.calls.get(call);
  const given = resolved?.target === undefined ? call.arguments : [resolved.target, ...call.arguments];
  const steps = given.map((argument) => planner.plan(argument));
  const [first, second, third] = steps as [Step, Step, Step];
  switch (call.name) {
    case '_&&_':
      return logical(first, second, false);
    case '_||_':
      return logical(first, second, true);
    case '_?_:_':
      return (frame) => {
        const condition = first(frame);
        if (typeof condition !== 'boolean') return condition instanceof Failure ? condition : NO_OVERLOAD;
        return condition ? second(frame) : third(frame);
      };
    case '@not_strictly_false':
      return (frame) => {
        frame.charge(1);
        return first(frame) !== false;
      };
    case '_[_]':
      return indexed(first, second, at);
    case '_[?_]':
      return indexed(first, second, optionalAt);
    case '_?._':
      return indexed(first, second, selectOptional);
    default: {
      const types = given.map((argument) => planner.checked.types.get(argument) as Type);
      const isLiteral = given.map(({ kind }) => kind === 'literal');
      return invoke(
        resolved?.overloads[0]?.name ?? call.name,
        steps,
        isLiteral,
        dispatch(resolved?.overloads ?? [], types),
      );
    }
  }
}

/** One side may decide even if the other fails; upstream asks the left one first. */
function logical(left: Step, right: Step, decides: boolean): Step {
  return (frame) => {
    const one = left(frame);
    if (one === decides) return decides;
    const other = right(frame);
    if (other === decides) return decides;
    if (typeof one !== 'boolean') return one instanceof Failure ? one : NO_OVERLOAD;
    return typeof other === 'boolean' || other instanceof Failure ? other : NO_OVERLOAD;
  };
}

function indexed(operand: Step, index: Step, find: (value: Value, index: Value) => Value): Step {
  return (frame) => {
    const value = operand(frame);
    if (value instanceof Failure) return value;
    const key = index(frame);
    if (key instanceof Failure) return key;
    frame.charge(1);
    return find(value, key);
  };
}

function at(value: Value, index: Value): Value {
  if (value instanceof MapValue) return fieldOf(value, index);
  if (value instanceof Optional) return optionalAt(value, index);
  if (!(value instanceof ListValue)) return NO_OVERLOAD;
  const place = placeOf(index);
  if (place === undefined) return new Failure(`unsupported index value`);
  return place >= 0 && place < value.size ? value.at(place) : new Failure(`index out of bounds: ${place}`);
}

function optionalAt(value: Value, index: Value): Value {
  const from = value instanceof Optional ? value.value : value;
  if (!(from instanceof ListValue)) return selectOptional(value, index);
  const place = placeOf(index);
  if (place === undefined) return NO_OVERLOAD;
  return place >= 0 && place < from.size ? new Optional(from.at(place)) : Optional.none;
}

function placeOf(index: Value): number | undefined {
  const number = index instanceof Uint ? index.value : index;
  if (typeof number === 'bigint') return Number(number);
  return typeof number === 'number' && Number.isInteger(number) ? number : undefined;
}

function invoke(name: string, steps: readonly Step[], isLiteral: readonly boolean[], call: Overload['call']): Step {
  const price = priceOf(name);
  const surcharge = surchargeOf(name);
  return (frame) => {
    const given: Value[] = [];
    for (const step of steps) {
      const value = step(frame);
      if (value instanceof Failure) return value;
      given.push(value);
    }
    if (surcharge !== undefined) frame.charge(surcharge(given, isLiteral));
    const result = call(...given);
    frame.charge(price === undefined ? 1 : price(given, result));
    return result;
  };
}

/** Types that were known when checking need not be looked at again. */
function dispatch(overloads: readonly Overload[], types: readonly Type[]): Overload['call'] {
  const [only] = overloads;
  if (only !== undefined && overloads.length === 1 && types.every(isKnown)) return only.call;
  return (...given) => {
    for (const overload of overloads) {
      if (overload.parameters.every((type, place) => isOfType(given[place] as Value, type)))
        return overload.call(...given);
    }
    return NO_OVERLOAD;
  };
}

const isKnown = (type: Type): boolean => !isDynamic(type) && parametersOf(type).every(isKnown);
