import { spawn } from 'node:child_process';
import { findSystemProgram } from '@wherry/daemon';
import { DEADLINE_MS } from './deadline.ts';

export interface Finished {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly input?: string;
  readonly environment?: Readonly<Record<string, string | undefined>>;
  readonly timeoutMs?: number;
  readonly cwd?: string;
  /** Kills the program, and the promise is rejected. */
  readonly signal?: AbortSignal | undefined;
}

/** Runs a program until it exits, with any exit code; kills it after `timeoutMs`. */
export function run(program: string, args: readonly string[], options: RunOptions = {}): Promise<Finished> {
  const { input, environment, timeoutMs = DEADLINE_MS, cwd, signal } = options;
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: { ...process.env, ...environment },
      timeout: timeoutMs,
      killSignal: 'SIGKILL',
      signal,
      ...(cwd === undefined ? {} : { cwd }),
    });
    let stdout = '';
    let stderr = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text;
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
    });
    child.on('error', (cause) => reject(new Error(`Cannot run ${program}: ${cause.message}`, { cause })));
    child.on('close', (code) => resolve({ code, stdout, stderr }));
    // A program that exits without reading its input closes the pipe. Its exit code reports any failure.
    child.stdin.on('error', () => {});
    child.stdin.end(input ?? '');
  });
}

/**
 * Runs a program that must succeed.
 * @returns its standard output
 */
export async function succeed(program: string, args: readonly string[], options: RunOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await run(program, args, options);
  if (code !== 0) {
    throw new Error(`${program} ${args.join(' ')} exited with ${code}:\n${stderr}${stdout}`);
  }
  return stdout;
}

/** Finds a program on the PATH or in the sbin folders. */
export async function pathOf(program: string): Promise<string | undefined> {
  return findSystemProgram(program);
}
