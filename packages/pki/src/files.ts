import { join } from 'node:path';
import { readTextIfExists, writeAtomically } from '@wherry/daemon';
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

export async function readIfExists(path: string): Promise<string | undefined> {
  return readTextIfExists(path);
}
