// The one reader of the files that a daemon is given or has stored. It has a limit, and each error has the path.
import { closeSync, openSync, readSync } from 'node:fs';
import { getSystemErrorMessage } from 'node:util';
import { explaining, hasCode } from '@wherry/formats';
import { FILE_BYTES_MAX } from './limits.ts';

const CHUNK_BYTES = 16 * 1024;

/**
 * Reads to the end, whatever size the file states, so it may be a pipe.
 * @throws Error in Go's words, such as `open /a: no such file or directory`, with the system's `code`
 */
export function readBytes(path: string, bytesMax: number = FILE_BYTES_MAX): Buffer {
  const descriptor = systemCall('open', path, () => openSync(path, 'r'));
  try {
    const chunks: Buffer[] = [];
    let sizeBytes = 0;
    for (;;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const count = systemCall('read', path, () => readSync(descriptor, chunk));
      if (count === 0) {
        return Buffer.concat(chunks);
      }
      sizeBytes += count;
      if (sizeBytes > bytesMax) {
        throw new Error(`read ${path}: the file has more than ${bytesMax} bytes`);
      }
      chunks.push(chunk.subarray(0, count));
    }
  } finally {
    closeSync(descriptor);
  }
}

/** `readBytes`, as UTF-8. */
export function readText(path: string): string {
  return readBytes(path).toString('utf8');
}

export function readTextIfExists(path: string): string | undefined {
  try {
    return readText(path);
  } catch (error) {
    if (hasCode(error, 'ENOENT')) {
      return undefined;
    }
    throw error;
  }
}

/** @throws Error that has the path, also if `parse` throws */
export function parseFile<T>(path: string, parse: (text: string) => T): T {
  const text = readText(path);
  return explaining(path, () => parse(text));
}

function systemCall<T>(operation: string, path: string, call: () => T): T {
  try {
    return call();
  } catch (error) {
    const { code, errno } = error as NodeJS.ErrnoException;
    if (errno === undefined) {
      throw error;
    }
    const problem = code === 'EISDIR' ? 'is a directory' : getSystemErrorMessage(errno);
    throw Object.assign(new Error(`${operation} ${path}: ${problem}`), { code });
  }
}
