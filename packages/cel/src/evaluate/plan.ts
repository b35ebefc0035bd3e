// Upstream: cel-go, interpreter/planner.go.
import type { Checked } from '../check/checker.ts';
import { LIST, MAP, OBJECT } from '../cost/actual.ts';
import type { Expression, Identifier, ListLiteral, MapLiteral, ObjectLiteral, Select } from '../syntax/expression.ts';
import {
  ArrayList,
  EntryMap,
  Failure,
  ListValue,
  MapValue,
  NO_OVERLOAD,
  Optional,
  typeNameOf,
  type Value,
} from '../values/value.ts';
import { planCall } from './call.ts';
import { planComprehension } from './comprehension.ts';
import type { Step } from './frame.ts';
import { ObjectValue } from './object.ts';
import { fieldOf, selectOther } from './select.ts';

/** Compiles a checked expression to closures, so that whatever does not depend on values is decided once. */
export class Planner {
  readonly checked: Checked;
  /** The variables of the enclosing comprehensions, innermost last. A variable's index is its slot. */
  readonly #locals: string[] = [];

  constructor(checked: Checked) {
    this.checked = checked;
  }

  plan(expression: Expression): Step {
    switch (expression.kind) {
      case 'literal': {
        const { value } = expression;
        return () => value;
      }
      case 'identifier':
        return this.#identifier(expression);
      case 'select':
        return this.#select(expression);
      case 'call':
        return planCall(this, expression);
      case 'list':
        return this.#list(expression);
      case 'map':
        return this.#map(expression);
      case 'object':
        return this.#object(expression);
      case 'comprehension':
        return planComprehension(this, expression);
    }
  }

  /** Calls `plan` with `names` in scope as local variables, and passes it their slots in `Frame.locals`. */
  within<T>(names: readonly string[], plan: (slots: readonly number[]) => T): T {
    const slots = names.map((name) => this.#locals.push(name) - 1);
    const planned = plan(slots);
    this.#locals.length -= names.length;
    return planned;
  }

  #identifier({ name }: Identifier): Step {
    const slot = this.#locals.lastIndexOf(name);
    if (slot >= 0) {
      return (frame) => {
        frame.charge(1);
        return frame.locals[slot] as Value;
      };
    }
    return variable(name.replace(/^\./, ''));
  }

  #select(expression: Select): Step {
    const name = this.checked.names.get(expression);
    if (name !== undefined) {
      return variable(name);
    }
    const operand = this.plan(expression.operand);
    const { field } = expression;
    if (expression.presence) {
      return (frame) => isPresent(operand(frame), field);
    }
    return (frame) => {
      const value = operand(frame);
      frame.charge(1);
      return value instanceof MapValue ? fieldOf(value, field) : selectOther(value, field);
    };
  }

  #list({ elements }: ListLiteral): Step {
    if (elements.every(({ value, optional }) => value.kind === 'literal' && !optional)) {
      const constant = new ArrayList(elements.map(({ value }) => (value.kind === 'literal' ? value.value : null)));
      return () => constant;
    }
    const steps = elements.map(({ value, optional }) => ({ step: this.plan(value), optional }));
    return (frame) => {
      const values: Value[] = [];
      for (const { step, optional } of steps) {
        const value = optional ? unwrapOptional(step(frame)) : step(frame);
        if (value instanceof Failure) {
          return value;
        }
        if (value !== undefined) {
          values.push(value);
        }
      }
      frame.charge(LIST);
      return new ArrayList(values);
    };
  }

  #map({ entries }: MapLiteral): Step {
    const steps = entries.map(({ key, value, optional }) => ({
      key: this.plan(key),
      value: this.plan(value),
      optional,
    }));
    return (frame) => {
      const map = new EntryMap();
      for (const { key, value, optional } of steps) {
        const entryKey = key(frame);
        if (entryKey instanceof Failure) {
          return entryKey;
        }
        const entryValue = optional ? unwrapOptional(value(frame)) : value(frame);
        if (entryValue instanceof Failure) {
          return entryValue;
        }
        if (entryValue !== undefined && !map.insert(entryKey, entryValue)) {
          return new Failure(`Failed with repeated key: ${String(entryKey)}`);
        }
      }
      frame.charge(MAP);
      return map;
    };
  }

  #object({ typeName, fields }: ObjectLiteral): Step {
    const steps = fields.map(({ name, value, optional }) => ({ name, step: this.plan(value), optional }));
    return (frame) => {
      const values = new Map<string, Value>();
      for (const { name, step, optional } of steps) {
        const value = optional ? unwrapOptional(step(frame)) : step(frame);
        if (value instanceof Failure) {
          return value;
        }
        if (value !== undefined) {
          values.set(name, value);
        }
      }
      frame.charge(OBJECT);
      return new ObjectValue(typeName, values);
    };
  }
}

function variable(name: string): Step {
  return (frame) => {
    frame.charge(1);
    const value = frame.variables[name];
    return value === undefined ? new Failure(`no such attribute(s): ${name}`) : value;
  };
}

function isPresent(value: Value, field: string): Value {
  if (value instanceof Failure) {
    return value;
  }
  const container = value instanceof Optional ? value.value : value;
  if (container instanceof ListValue) {
    return NO_OVERLOAD;
  }
  return container instanceof MapValue && container.get(field) !== undefined;
}

/** The value of an optional element in a literal; undefined if it is none. */
function unwrapOptional(value: Value): Value | undefined {
  if (value instanceof Failure) {
    return value;
  }
  if (value instanceof Optional) {
    return value.value;
  }
  return new Failure(`cannot initialize optional entry from non-optional value of type ${typeNameOf(value)}`);
}
