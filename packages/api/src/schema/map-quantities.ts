// Comparing values whose quantities may be spelt in different ways.
import { isObject } from '@wherry/formats';
import { formatQuantity, parseQuantity, QuantityFormatError } from '../quantity/quantity.ts';
import type { SchemaNode } from './nodes.ts';

/** A copy in which equal amounts have equal texts, as upstream's equality.Semantic sees them: `1Ki` and `1024`. */
export function withPlainAmounts(node: SchemaNode, value: unknown): unknown {
  return mapQuantities(node, value, (text) => formatQuantity({ ...parseQuantity(text), format: 'decimalSI' }));
}

/** A copy without the spellings that upstream keeps, as release 0.5.0 and earlier stored it: `1125m` for `1.125`. */
export function withoutKeptSpellings(node: SchemaNode, value: unknown): unknown {
  return mapQuantities(node, value, (text) => formatQuantity(parseQuantity(text)));
}

/** The value may be of any shape, as the data of a ControllerRevision are. What is no quantity stays. */
function mapQuantities(node: SchemaNode | undefined, value: unknown, rewrite: (text: string) => string): unknown {
  if (node?.type === 'quantity' && typeof value === 'string') {
    try {
      return rewrite(value);
    } catch (error) {
      if (error instanceof QuantityFormatError) return value;
      throw error;
    }
  }
  if (node?.type === 'array' && Array.isArray(value)) {
    return value.map((item) => mapQuantities(node.items, item, rewrite));
  }
  if ((node?.type !== 'object' && node?.type !== 'map') || !isObject(value)) return value;
  const nodeOf = (key: string) => (node.type === 'map' ? node.values : node.fields.get(key)?.node);
  const entries = Object.entries(value).map(([key, entry]) => [key, mapQuantities(nodeOf(key), entry, rewrite)]);
  return Object.fromEntries(entries);
}
