import { readFileSync } from 'node:fs';
import { hasCode } from '@wherry/kubectl/failure';

/** The fields without which the readers of a file would crash. An array's one item is the shape of all its items. */
export type Shape = 'string' | 'number' | 'boolean' | readonly [Shape] | { readonly [field: string]: Shape };

export const processShape: Shape = { pid: 'number', startTime: 'string', bootId: 'string' };

/**
 * Reads one of the JSON files that wherry writes.
 * @throws the system's error if it may not be read
 */
export function readJsonFile<T extends object>(path: string, shape: Shape): T | 'missing' | 'damaged' {
  try {
    const value: unknown = JSON.parse(readFileSync(path, 'utf8'));
    return hasShape(value, shape) ? (value as T) : 'damaged';
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENOTDIR')) return 'missing';
    if (error instanceof SyntaxError || hasCode(error, 'EISDIR')) return 'damaged';
    throw error;
  }
}

export function hasShape(value: unknown, shape: Shape): boolean {
  if (typeof shape === 'string') return typeof value === shape;
  if (Array.isArray(shape)) return Array.isArray(value) && value.every((item) => hasShape(item, shape[0]));
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.entries(shape).every(([field, inner]) => hasShape((value as Record<string, unknown>)[field], inner));
}
