import { open, readdir } from 'node:fs/promises';
import { unlessMissing } from './errors.ts';

/** The entries of a directory; none if it does not exist. */
export async function namesIn(folder: string): Promise<readonly string[]> {
  return (await readdir(folder).catch(unlessMissing)) ?? [];
}

/** The last `bytesMax` bytes of a file. */
export async function readTail(path: string, bytesMax: number): Promise<Buffer> {
  await using file = await open(path);
  const position = Math.max(0, (await file.stat()).size - bytesMax);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(bytesMax), 0, bytesMax, position);
  return buffer.subarray(0, bytesRead);
}
