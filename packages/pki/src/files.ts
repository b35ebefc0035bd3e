import { randomUUID } from 'node:crypto';
import { mkdir, open, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Pair } from './check-certificate.ts';

/**
 * @returns undefined when both files are missing. If only one is, `checkCertificate` reports the pair as unreadable.
 */
export async function readPair(folder: string, name: string): Promise<Pair | undefined> {
  const [cert, key] = await Promise.all([
    readIfExists(join(folder, `${name}.crt`)),
    readIfExists(join(folder, `${name}.key`)),
  ]);
  return cert === undefined && key === undefined ? undefined : { cert: cert ?? '', key: key ?? '' };
}

export async function writePair(folder: string, name: string, pair: Pair): Promise<void> {
  await writeAtomically(join(folder, `${name}.key`), pair.key, 0o600);
  await writeAtomically(join(folder, `${name}.crt`), pair.cert, 0o644);
}

/** Writes a temporary file and renames it, so a reader never sees a partial file. */
export async function writeAtomically(path: string, text: string, mode: number, flush = false): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const temporary = `${path}.${randomUUID()}`;
  await writeFile(temporary, text, { mode, flush });
  await rename(temporary, path);
}

/** Like `writeAtomically`, and also survives a power failure. For files that cannot be regenerated. */
export async function writeDurably(path: string, text: string, mode: number): Promise<void> {
  await writeAtomically(path, text, mode, true);
  const folder = await open(dirname(path));
  await folder.sync().finally(() => folder.close());
}

export async function readIfExists(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}
