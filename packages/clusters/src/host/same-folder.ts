import { statSync } from 'node:fs';
import { unlessCode } from './unless-code.ts';

/** The codes of a path that leads nowhere, or not for this user. */
export const UNREACHABLE = ['ENOENT', 'ENOTDIR', 'ELOOP', 'EACCES'] as const;

/**
 * The device and inode of a folder. They survive a rename, and differ in a copy.
 * @returns undefined if the folder cannot be reached
 */
export function folderId(path: string): string | undefined {
  const found = unlessCode(UNREACHABLE, () => statSync(path, { bigint: true }));
  return found === undefined ? undefined : `${found.dev}:${found.ino}`;
}

/** Whether two paths lead to one folder, however they are spelled. */
export function isSameFolder(first: string | undefined, second: string): boolean {
  if (first === undefined) {
    return false;
  }
  if (first === second) {
    return true;
  }
  const id = folderId(first);
  return id !== undefined && id === folderId(second);
}
