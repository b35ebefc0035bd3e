// The record of the files that Wherry has written into a folder to which the user may add. Only a file that still has
// a recorded content is replaced or removed.
import { hash } from 'node:crypto';
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { unlessCode } from './unless-code.ts';

/** This file has the format of the output of `sha256sum`. */
export const WRITTEN_FILES = '.wherry-files';

/** The lines of a record. A path can have several, while its file is being replaced. */
export type Written = ReadonlySet<string>;

export const lineFor = (path: string, content: string | Uint8Array): string => `${hash('sha256', content)}  ${path}`;

/** Returns an empty set if the folder has no record. A path that leads out of the folder is skipped. */
export function readWritten(folder: string): Written {
  const text = unlessCode(['ENOENT'], () => readFileSync(join(folder, WRITTEN_FILES), 'utf8')) ?? '';
  return new Set(text.split('\n').filter((line) => /^[0-9a-f]{64} {2}./.test(line) && !/[ /]\.\.\//.test(line)));
}

export function saveWritten(folder: string, lines: Iterable<string>): Promise<void> {
  return writeAtomically(join(folder, WRITTEN_FILES), `${[...new Set(lines)].join('\n')}\n`, 0o644);
}

export function pathsIn(written: Written): ReadonlySet<string> {
  return new Set(written.values().map((line) => line.slice(line.indexOf('  ') + 2)));
}

/** False for a file that is missing or edited, and for a link. */
export function isAsWritten(folder: string, path: string, written: Written): boolean {
  const file = join(folder, path);
  const isFile = unlessCode(['ENOENT', 'ENOTDIR'], () => lstatSync(file).isFile());
  return isFile === true && written.has(lineFor(path, readFileSync(file)));
}
