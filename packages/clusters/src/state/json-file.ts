import { readFileSync } from 'node:fs';
import { hasShape, type Shape } from '@wherry/formats';
import { hasCode } from '@wherry/kubectl/failure';

export const processShape: Shape = { pid: 'float', startTime: 'string', bootId: 'string' };

/**
 * Reads one of the JSON files that wherry writes.
 * @param shape the fields without which its readers would crash
 * @throws the system's error if it may not be read
 */
export function readJsonFile<T extends object>(path: string, shape: Shape): T | 'missing' | 'damaged' {
  try {
    const value: unknown = JSON.parse(readFileSync(path, 'utf8'));
    return hasShape(value, shape) ? (value as T) : 'damaged';
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENOTDIR')) {
      return 'missing';
    }
    if (error instanceof SyntaxError || hasCode(error, 'EISDIR')) {
      return 'damaged';
    }
    throw error;
  }
}
