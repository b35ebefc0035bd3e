import { closeSync, openSync, readSync } from 'node:fs';
import { decodeText } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';

const FILE_MEBIBYTES_MAX = 4;
const FILE_BYTES_MAX = FILE_MEBIBYTES_MAX << 20;

/**
 * The text of an experiment, a drill, a challenge, or the manifests of a search.
 * @throws Failure if the file cannot be read or is too large
 */
export function readLabFile(path: string): string {
  try {
    const bytes = readStart(path, FILE_BYTES_MAX + 1);
    if (bytes.length <= FILE_BYTES_MAX) {
      return decodeText(bytes);
    }
  } catch (cause) {
    throw new Failure(`Cannot read ${path}`, { cause });
  }
  throw new Failure(`${path} is larger than ${FILE_MEBIBYTES_MAX} MiB, which is the limit for a file of the lab`);
}

/** A pipe or a device has no size to ask for, and may have no end. */
function readStart(path: string, sizeBytes: number): Buffer {
  const buffer = Buffer.allocUnsafe(sizeBytes);
  const descriptor = openSync(path, 'r');
  try {
    let length = 0;
    while (length < sizeBytes) {
      const count = readSync(descriptor, buffer, length, sizeBytes - length, null);
      if (count === 0) {
        break;
      }
      length += count;
    }
    return buffer.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}
