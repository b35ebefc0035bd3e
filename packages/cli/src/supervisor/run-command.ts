import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Context } from '@wherry/clusters/home';
import { pause } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { commandLineFile } from '../bundles/programs.ts';

const OUTPUT_BYTES_MAX = 64 << 20;
const ERROR_CHARACTERS_MAX = 8000;
/** How long an interrupted command may take to roll back before it is killed. */
const INTERRUPT_MS_MAX = 60_000;

/**
 * Runs `wherry <args>` with the context's environment. It returns only when the process is gone, also after the
 * context's signal has interrupted it: until then the command may still start daemons.
 * @returns its standard output
 * @throws Failure with its standard error
 */
export async function runCommand(context: Context, args: readonly string[], cwd: string): Promise<string> {
  context.signal.throwIfAborted();
  const child = spawn(context.node, [commandLineFile(context.root), ...args], {
    cwd,
    env: context.environment,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const closed = new AbortController();
  const interrupt = async (): Promise<void> => {
    child.kill('SIGTERM');
    if (await pause(context.clock, INTERRUPT_MS_MAX, closed.signal)) {
      child.kill('SIGKILL');
    }
  };
  context.signal.addEventListener('abort', interrupt, { signal: closed.signal });
  const output: Buffer[] = [];
  let outputBytes = 0;
  let errors = '';
  child.stdout.on('data', (piece: Buffer) => {
    outputBytes += piece.length;
    if (outputBytes > OUTPUT_BYTES_MAX) {
      child.kill('SIGKILL');
    } else {
      output.push(piece);
    }
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-ERROR_CHARACTERS_MAX);
  });
  const [code, signal] = await once(child, 'close').finally(() => closed.abort());
  const command = `"wherry ${args[0] ?? ''}"`;
  if (outputBytes > OUTPUT_BYTES_MAX) {
    throw new Failure(`${command} wrote more than ${OUTPUT_BYTES_MAX >> 20} MiB`);
  }
  if (code !== 0) {
    throw new Failure(`${command} failed (${signal ?? `exit code ${code}`}):\n${errors.trimEnd()}`);
  }
  return Buffer.concat(output).toString('utf8');
}
