// location.json says where a folder was when its cluster last started. A copy of the folder carries it along.
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { folderId, UNREACHABLE } from '../host/same-folder.ts';
import { unlessCode } from '../host/unless-code.ts';
import { readJsonFile } from './json-file.ts';

export interface Location {
  /** The path as daemons' flags and Docker labels spell it. */
  readonly folder: string;
  readonly id: string;
}

export const LOCATION_FILE_NAME = 'location.json';

/** @returns undefined if the file is missing or cannot be used */
export function readLocation(folder: string): Location | undefined {
  const read = () => readJsonFile<Location>(join(folder, LOCATION_FILE_NAME), { folder: 'string', id: 'string' });
  const found = unlessCode(UNREACHABLE, read);
  return typeof found === 'string' ? undefined : found;
}

/** Records that the cluster in this folder belongs here. The caller holds the cluster's lock. */
export async function writeLocation(folder: string): Promise<void> {
  const id = folderId(folder);
  const recorded = readLocation(folder);
  if (recorded?.folder === folder && recorded.id === id) {
    return;
  }
  // After `sudo wherry up`, the commands of the user who called sudo read it too.
  await writeAtomically(join(folder, LOCATION_FILE_NAME), `${JSON.stringify({ folder, id }, undefined, 2)}\n`, 0o644);
}
