import { randomUUID } from 'node:crypto';
import { mkdir, open, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Pair } from './examine.ts';

/** @returns undefined when there is neither certificate nor key; half a pair is reported as unreadable by `examine` */
export async function readPair(folder: string, name: string): Promise<Pair | undefined> {
  const [cert, key] = await Promise.all([
    readIfThere(join(folder, `${name}.crt`)),
    readIfThere(join(folder, `${name}.key`)),
  ]);
  return cert === undefined && key === undefined ? undefined : { cert: cert ?? '', key: key ?? '' };
}

export async function writePair(folder: string, name: string, pair: Pair): Promise<void> {
  await writeWhole(join(folder, `${name}.key`), pair.key, 0o600);
  await writeWhole(join(folder, `${name}.crt`), pair.cert, 0o644);
}

/** A reader sees the old file or the new one, never half of one. */
export async function writeWhole(path: string, text: string, mode: number, flush = false): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const draft = `${path}.${randomUUID()}`;
  await writeFile(draft, text, { mode, flush });
  await rename(draft, path);
}

/** For what cannot be made again: also a power failure leaves the old file or the new one. */
export async function writeDurably(path: string, text: string, mode: number): Promise<void> {
  await writeWhole(path, text, mode, true);
  const folder = await open(dirname(path));
  await folder.sync().finally(() => folder.close());
}

export async function readIfThere(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}
