// Tells whether the process that fills a folder, such as that of a saved run, is still at work.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { identify, stateOf } from './process-identity.ts';
import { unlessCode } from './unless-code.ts';

const writerFile = (folder: string): string => join(folder, '.writer');

export async function noteWriter(folder: string, pid: number): Promise<void> {
  const { startTime, bootId } = identify(pid) ?? {};
  await writeAtomically(writerFile(folder), [pid, startTime, bootId].join('\n'), 0o600);
}

/** @returns `unknown` for a folder that names no writer */
export function writerOf(folder: string): 'running' | 'gone' | 'unknown' {
  const text = unlessCode(['ENOENT', 'ENOTDIR', 'EACCES'], () => readFileSync(writerFile(folder), 'utf8')) ?? '';
  const [, pid, startTime = '', bootId = ''] = /^(\d+)\n(.*)\n(.*)$/.exec(text) ?? [];
  if (pid === undefined) {
    return 'unknown';
  }
  return stateOf({ pid: Number(pid), startTime, bootId }) === 'gone' ? 'gone' : 'running';
}
