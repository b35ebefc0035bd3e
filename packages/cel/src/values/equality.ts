import { byBytes } from '@wherry/formats';
import {
  Duration,
  ListValue,
  MapValue,
  OpaqueValue,
  Optional,
  Timestamp,
  TypeValue,
  Uint,
  type Value,
} from './value.ts';

/** CEL equality: numbers compare by value across int, uint and double; other values only within their type. */
export function equal(one: Value, other: Value): boolean {
  if (one === other) {
    return true;
  }
  if (one === null || other === null) {
    return false;
  }
  const number = numeric(one);
  if (number !== undefined) {
    const otherNumber = numeric(other);
    // biome-ignore lint/suspicious/noDoubleEquals: int and double are compared by their value, which only == does
    return otherNumber !== undefined && number == otherNumber;
  }
  if (typeof one !== 'object' || typeof other !== 'object') {
    return false;
  }
  if (one instanceof ListValue) {
    return other instanceof ListValue && equalLists(one, other);
  }
  if (one instanceof MapValue) {
    return other instanceof MapValue && equalMaps(one, other);
  }
  if (one instanceof Uint8Array) {
    return other instanceof Uint8Array && compareBytes(one, other) === 0;
  }
  if (one instanceof Timestamp) {
    return other instanceof Timestamp && one.nanos === other.nanos;
  }
  if (one instanceof Duration) {
    return other instanceof Duration && one.nanos === other.nanos;
  }
  if (one instanceof TypeValue) {
    return other instanceof TypeValue && one.name === other.name;
  }
  if (one instanceof Optional) {
    if (!(other instanceof Optional)) {
      return false;
    }
    return one.value === undefined || other.value === undefined
      ? one.value === other.value
      : equal(one.value, other.value);
  }
  return one instanceof OpaqueValue && other instanceof OpaqueValue && one.equals(other);
}

/** Negative, zero or positive; undefined if the values are not comparable. */
export function compare(one: Value, other: Value): number | undefined {
  const number = numeric(one);
  const otherNumber = numeric(other);
  if (number !== undefined && otherNumber !== undefined) {
    if (Number.isNaN(number) || Number.isNaN(otherNumber)) {
      return undefined;
    }
    return order(number, otherNumber);
  }
  if (typeof one === 'string' && typeof other === 'string') {
    return byBytes(one, other);
  }
  if (typeof one === 'boolean' && typeof other === 'boolean') {
    return Number(one) - Number(other);
  }
  if (one instanceof Uint8Array && other instanceof Uint8Array) {
    return compareBytes(one, other);
  }
  if (one instanceof Timestamp && other instanceof Timestamp) {
    return order(one.nanos, other.nanos);
  }
  if (one instanceof Duration && other instanceof Duration) {
    return order(one.nanos, other.nanos);
  }
  return undefined;
}

const order = (one: number | bigint, other: number | bigint): number => (one < other ? -1 : Number(one > other));

function numeric(value: Value): number | bigint | undefined {
  if (typeof value === 'bigint' || typeof value === 'number') {
    return value;
  }
  return value instanceof Uint ? value.value : undefined;
}

function compareBytes(one: Uint8Array, other: Uint8Array): number {
  const length = Math.min(one.length, other.length);
  for (let at = 0; at < length; at += 1) {
    const difference = (one[at] as number) - (other[at] as number);
    if (difference !== 0) {
      return difference;
    }
  }
  return one.length - other.length;
}

function equalLists(one: ListValue, other: ListValue): boolean {
  if (one.equals !== undefined) {
    return one.equals(other);
  }
  if (other.equals !== undefined) {
    return other.equals(one);
  }
  if (one.size !== other.size) {
    return false;
  }
  for (let index = 0; index < one.size; index += 1) {
    if (!equal(one.at(index), other.at(index))) {
      return false;
    }
  }
  return true;
}

function equalMaps(one: MapValue, other: MapValue): boolean {
  if (one.size !== other.size) {
    return false;
  }
  for (const key of one.keys()) {
    const value = other.get(key);
    if (value === undefined || !equal(one.get(key) as Value, value)) {
      return false;
    }
  }
  return true;
}
