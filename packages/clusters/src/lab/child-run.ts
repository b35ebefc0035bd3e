import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { RunResult } from '@wherry/lab';
import type { LabContext } from '../lab-host/lab-context.ts';

/** What `wherry lab run -o json` prints. */
export interface PrintedRun extends Omit<RunResult, 'events' | 'writes' | 'traffic' | 'spans' | 'lanes' | 'curves'> {
  readonly run: string;
  readonly report: string;
}

/**
 * Runs `wherry lab run` in a process of its own, so that this one does not disturb its measurements and outlives its crash.
 * @param onLine takes its progress and its errors
 * @returns undefined if it ended without a result
 */
export async function runLabInChild(
  context: LabContext,
  words: readonly string[],
  onLine: (line: string) => void,
  signal: AbortSignal,
): Promise<PrintedRun | undefined> {
  const child = spawn(context.node, [context.programs.commandLineFile, 'lab', 'run', '-o', 'json', ...words], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...context.environment, WHERRY_HOME: context.home },
    // Ctrl-C must not reach it too: a second signal would end it before it has cleaned up.
    detached: true,
  });
  const interrupt = () => child.kill('SIGINT');
  signal.addEventListener('abort', interrupt, { once: true });
  createInterface({ input: child.stderr }).on('line', onLine);
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  signal.removeEventListener('abort', interrupt);
  return output === '' ? undefined : (JSON.parse(output) as PrintedRun);
}
