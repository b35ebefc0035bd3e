// Tells whether the process that fills a folder, such as that of a saved run, is still at work.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { identify, stateOf } from './process-identity.ts';
import { unlessCode } from './unless-code.ts';

export const WRITER_FILE = '.writer';

export async function noteWriter(folder: string, pid: number): Promise<void> {
  const { startTime, bootId } = identify(pid) ?? {};
  await writeAtomically(join(folder, WRITER_FILE), [pid, startTime, bootId, basename(folder)].join('\n'), 0o600);
}

/** The name that the folder had when it was written. Undefined if that was not noted. */
export const nameGivenTo = (folder: string): string | undefined => linesOf(folder)[3];

function linesOf(folder: string): readonly string[] {
  const text = unlessCode(['ENOENT', 'ENOTDIR', 'EACCES'], () => readFileSync(join(folder, WRITER_FILE), 'utf8'));
  return text?.split('\n') ?? [];
}

/** @returns `unknown` for a folder that names no writer */
export function writerOf(folder: string): 'running' | 'gone' | 'unknown' {
  const [pid = '', startTime = '', bootId] = linesOf(folder);
  if (!/^\d+$/.test(pid) || bootId === undefined) {
    return 'unknown';
  }
  return stateOf({ pid: Number(pid), startTime, bootId }) === 'gone' ? 'gone' : 'running';
}
