// Turns what earlier releases of the API server stored into today's forms.
//
// Nothing here writes. A value is migrated whenever it is read, and the next update stores today's form in one write of
// the store. So a server that is killed at any moment leaves one of two forms, and both can be read.
import type { SchemaNode } from '@wherry/api';
import { isObject } from '@wherry/formats';

const INT64_MIN = -(2n ** 63n);

/**
 * Release 0.1 stored the least int64 as the nearest double, whose shortest digits are outside the range of int64.
 * @param value a built-in object that was stored as JSON, or a part of it
 * @returns a copy
 */
export function migrateObject(node: SchemaNode | undefined, value: unknown): unknown {
  if (node?.type === 'integer' && node.format === 'int64' && value === Number(INT64_MIN)) {
    return INT64_MIN;
  }
  if (node?.type === 'array' && Array.isArray(value)) {
    return value.map((item) => migrateObject(node.items, item));
  }
  if ((node?.type !== 'object' && node?.type !== 'map') || !isObject(value)) {
    return value;
  }
  const nodeAt = (key: string) => (node.type === 'map' ? node.values : node.fields.get(key)?.node);
  return Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, migrateObject(nodeAt(key), entry)]));
}

/** Releases up to 0.4 begin every record of node ports so. Upstream's JSON may too, but it ends with a line break. */
const LITTLE_ENDIAN_START = '{"kind":"RangeAllocation","apiVersion":"v1","metadata":{"creationTimestamp":null},';

/**
 * Releases up to 0.4 stored the bitmap of node ports little-endian.
 * @returns the value itself if it has today's form
 * @throws SyntaxError
 */
export function migrateNodePorts(value: Buffer): Buffer {
  const text = value.toString('latin1');
  if (!text.startsWith(LITTLE_ENDIAN_START) || text.endsWith('\n')) {
    return value;
  }
  const record = JSON.parse(text) as { readonly data?: string | null };
  const bytes = Buffer.from(record.data ?? '', 'base64').reverse();
  return Buffer.from(JSON.stringify({ ...record, metadata: {}, data: bytes.toString('base64') }));
}

/**
 * Releases up to 0.4 appended the time to the name of a rotated audit log: `audit.log.2026-01-02T15-04-05.000Z`.
 * @returns the part of such a name that today's names have as their time; undefined for any other name
 */
export function timestampOfFormerBackup(logName: string, name: string): string | undefined {
  const prefix = `${logName}.`;
  return name.startsWith(prefix) && name.endsWith('Z') ? name.slice(prefix.length, -1) : undefined;
}
