// Files that a command generates, and that a user may edit. A digest beside each tells an edit from an older version.
import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { keepCopy, readTextIfExists, writeAtomically } from '@wherry/daemon';

/** Tells the user where the copy of a file is. */
export type Say = (text: string) => void;

const digestFile = (path: string): string => join(dirname(path), `.${basename(path)}.sha256`);

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Writes the file, after keeping a copy of a version that was not generated. */
export async function writeGenerated(path: string, text: string, mode: number, say: Say): Promise<void> {
  const found = await readTextIfExists(path);
  if (found !== text) {
    await keepIfEdited(path, found, say);
    await writeAtomically(path, text, mode);
  }
  if ((await readTextIfExists(digestFile(path))) !== digestOf(text)) {
    await writeAtomically(digestFile(path), digestOf(text));
  }
}

/** Removes the file, after keeping a copy of a version that was not generated. */
export async function removeGenerated(path: string, say: Say): Promise<void> {
  await keepIfEdited(path, await readTextIfExists(path), say);
  await rm(path, { force: true });
  await rm(digestFile(path), { force: true });
}

async function keepIfEdited(path: string, found: string | undefined, say: Say): Promise<void> {
  if (found && (await readTextIfExists(digestFile(path))) !== digestOf(found)) {
    say(`${path} may have been changed by hand, so it is kept as ${await keepCopy(path)}`);
  }
}
