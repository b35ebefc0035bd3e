import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { requireProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';

/** How much of a failed program's output appears in the error. */
const OUTPUT_CHARACTERS_MAX = 4000;

/**
 * Runs a program and waits for it.
 * @returns its standard output
 * @throws Failure with the end of its output if it fails; the signal's reason if aborted
 */
export async function runProgram(
  command: string,
  args: readonly string[],
  options: {
    readonly environment: Readonly<Record<string, string | undefined>>;
    readonly signal?: AbortSignal;
    /** Runs it in a process group of its own, which Ctrl-C does not reach. */
    readonly detached?: true;
    /** Gets its standard output through a pipe, and is ended. The result is then empty. */
    readonly output?: Writable;
  },
): Promise<string> {
  const child = spawn(requireProgram(command, options.environment), args, {
    argv0: command,
    env: { ...options.environment },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: options.detached === true,
    ...(options.signal === undefined ? {} : { signal: options.signal }),
  });
  let out = '';
  let combined = '';
  const append = (text: string): void => {
    combined = (combined + text).slice(-OUTPUT_CHARACTERS_MAX);
  };
  const piped = options.output && pipeline(child.stdout, options.output);
  if (piped === undefined) {
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      out += text;
      append(text);
    });
  }
  child.stderr.setEncoding('utf8').on('data', append);
  const [[code]] = await Promise.all([once(child, 'close'), piped]);
  if (code !== 0) {
    throw new Failure(`"${[command, ...args].join(' ')}" failed with ${code ?? 'a signal'}: ${combined.trim()}`);
  }
  return out;
}
