// Comparing values whose quantities may be spelt in different ways. The values may be of any shape, as the data of a
// ControllerRevision are.
import { isObject, jsonEqual, ownValue } from '@wherry/formats';
import { formatQuantity, parseQuantity, type Quantity, QuantityFormatError } from '../quantity/quantity.ts';
import type { MapNode, ObjectNode, SchemaNode } from './nodes.ts';

/** Like `jsonEqual`, but quantities compare by their amounts, as in upstream's equality.Semantic: `1Ki` and `1024`. */
export function equalByAmounts(node: SchemaNode | undefined, left: unknown, right: unknown): boolean {
  if (left === right) {
    return true;
  }
  if (node?.type === 'quantity') {
    const amount = asQuantity(left)?.nano;
    if (amount !== undefined) {
      return amount === asQuantity(right)?.nano;
    }
  }
  if (node?.type === 'array' && Array.isArray(left) && Array.isArray(right)) {
    return left.length === right.length && left.every((item, index) => equalByAmounts(node.items, item, right[index]));
  }
  if ((node?.type === 'object' || node?.type === 'map') && isObject(left) && isObject(right)) {
    const keys = new Set([...Object.keys(left), ...Object.keys(right)]);
    return [...keys].every((key) => equalByAmounts(nodeAt(node, key), ownValue(left, key), ownValue(right, key)));
  }
  return jsonEqual(left, right);
}

/** A copy without the spellings that upstream keeps: `1125m` for `1.125`. */
export function withoutKeptSpellings(node: SchemaNode | undefined, value: unknown): unknown {
  if (node?.type === 'quantity') {
    const quantity = asQuantity(value);
    return quantity === undefined ? value : formatQuantity(quantity);
  }
  if (node?.type === 'array' && Array.isArray(value)) {
    return value.map((item) => withoutKeptSpellings(node.items, item));
  }
  if ((node?.type !== 'object' && node?.type !== 'map') || !isObject(value)) {
    return value;
  }
  const entries = Object.entries(value).map(([key, entry]) => [key, withoutKeptSpellings(nodeAt(node, key), entry)]);
  return Object.fromEntries(entries);
}

function nodeAt(node: ObjectNode | MapNode, key: string): SchemaNode | undefined {
  return node.type === 'map' ? node.values : node.fields.get(key)?.node;
}

/** @returns undefined if the value is no quantity */
function asQuantity(value: unknown): Quantity | undefined {
  if (typeof value !== 'string') {
    return undefined;
  }
  try {
    return parseQuantity(value);
  } catch (error) {
    if (error instanceof QuantityFormatError) {
      return undefined;
    }
    throw error;
  }
}
