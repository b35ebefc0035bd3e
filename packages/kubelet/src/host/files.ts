import { open, readdir } from 'node:fs/promises';
import { readTextIfExists, writeAtomically } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { unlessMissing } from './errors.ts';
import type { StateFile } from './state-file.ts';

export function stateFile(
  path: string,
  write: (path: string, text: string) => Promise<void> = writeAtomically,
): StateFile {
  return { path, read: async () => readTextIfExists(path), write: (text) => write(path, text) };
}

/** The entries of a directory; none if it does not exist, or is a stray file among directories. */
export async function namesIn(folder: string): Promise<readonly string[]> {
  return (
    (await readdir(folder).catch((error: unknown) => (hasCode(error, 'ENOTDIR') ? [] : unlessMissing(error)))) ?? []
  );
}

/** The last `bytesMax` bytes of a file. */
export async function readTail(path: string, bytesMax: number): Promise<Buffer> {
  await using file = await open(path);
  const position = Math.max(0, (await file.stat()).size - bytesMax);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(bytesMax), 0, bytesMax, position);
  return buffer.subarray(0, bytesRead);
}
