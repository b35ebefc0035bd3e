import { mkdirSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeAtomically } from '@wherry/daemon';

/** Replaces a user's file atomically, so that a concurrent reader never sees a partial one. A link to it and its mode stay. */
export function replaceFile(path: string, text: string, modeIfNew: number): Promise<void> {
  const existing = statSync(path, { throwIfNoEntry: false });
  if (existing !== undefined) {
    return writeAtomically(realpathSync(path), text, existing.mode & 0o777);
  }
  // The directory gets the same mode as with kubectl.
  mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  return writeAtomically(path, text, modeIfNew);
}
