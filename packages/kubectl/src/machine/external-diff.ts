import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '@wherry/daemon';
import type { Comparison } from '../command-line/machine.ts';
import { CommandError } from '../errors/command-error.ts';

/**
 * Runs the user's program on two folders.
 * @returns its exit code
 */
export function externalDiff(commandLine: string, comparisons: readonly Comparison[]): number {
  const [program = '', ...args] = commandLine.split(/\s+/);
  const file = findProgram(program);
  if (file === undefined) {
    throw new CommandError(`failed to run "${program}": executable file not found in $PATH`);
  }
  const root = mkdtempSync(join(tmpdir(), 'wherry-diff-'));
  try {
    const folders = (['live', 'merged'] as const).map((side) => {
      const folder = join(root, side.toUpperCase());
      mkdirSync(folder);
      for (const one of comparisons) {
        writeFileSync(join(folder, one.name.replaceAll('/', '_')), one[side]);
      }
      return folder;
    });
    const { status, error } = spawnSync(file, [...args, ...folders], { stdio: 'inherit' });
    if (error !== undefined) {
      throw new CommandError(`failed to run "${program}": ${error.message}`, { cause: error });
    }
    return status ?? 2;
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
