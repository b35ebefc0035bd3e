// Runs the few programs of the host that the kubelet needs: ip, nft, nsenter, mount.
import { startProgram } from '@wherry/daemon';

export interface CommandOptions {
  readonly stdin?: string;
  /** @default 10,000 */
  readonly timeoutMs?: number;
}

interface Failure extends ErrorOptions {
  readonly timedOut?: boolean;
  readonly output?: string;
}

/** A program failed. The message includes its standard error. */
export class CommandError extends Error {
  /** Whether it exceeded its timeout. */
  readonly timedOut: boolean;
  /** The command's standard output so far. */
  readonly output: string;

  constructor(message: string, { timedOut = false, output = '', ...options }: Failure = {}) {
    super(message, options);
    this.name = 'CommandError';
    this.timedOut = timedOut;
    this.output = output;
  }
}

export type RunCommand = (program: string, args: readonly string[], options?: CommandOptions) => Promise<string>;

const OUTPUT_BYTES_MAX = 4 << 20;
/** How many chunks of standard error are kept for the error message. */
const ERROR_CHUNKS_MAX = 64;
const TIMEOUT_MS_DEFAULT = 10_000;
/** A killed program exits within this time, unless it is in uninterruptible sleep. */
const KILL_MS_MAX = 1_000;

/**
 * Runs to the end and returns standard output.
 * @throws CommandError unless it exits with 0, or if a part of its output would be missing
 */
export const runCommand: RunCommand = (program, args, { stdin = '', timeoutMs = TIMEOUT_MS_DEFAULT } = {}) =>
  new Promise((resolve, reject) => {
    const child = startProgram(program, args, { timeout: timeoutMs, killSignal: 'SIGKILL' });
    const overdue = AbortSignal.timeout(timeoutMs + KILL_MS_MAX);
    const abandon = () => {
      child.unref();
      for (const stream of [child.stdin, child.stdout, child.stderr]) {
        stream.destroy();
      }
      reject(new CommandError(`${command} does not end (process ${child.pid})`, { timedOut: true }));
    };
    overdue.addEventListener('abort', abandon);
    const command = `${program} ${args.slice(0, 4).join(' ')}`.slice(0, 200);
    const output: Buffer[] = [];
    const errors: Buffer[] = [];
    let size = 0;
    child.stdout.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size <= OUTPUT_BYTES_MAX) {
        output.push(chunk);
      }
    });
    child.stderr.on('data', (chunk: Buffer) => {
      if (errors.length < ERROR_CHUNKS_MAX) {
        errors.push(chunk);
      }
    });
    child.on('error', (cause) => reject(new CommandError(`Cannot run ${command}: ${cause.message}`, { cause })));
    child.on('close', (code, signal) => {
      overdue.removeEventListener('abort', abandon);
      const text = Buffer.concat(output).toString('utf8');
      if (code === 0 && size > OUTPUT_BYTES_MAX) {
        reject(new CommandError(`${command} printed more than ${OUTPUT_BYTES_MAX} bytes`));
        return;
      }
      if (code === 0) {
        resolve(text);
        return;
      }
      const stderr = Buffer.concat(errors).toString('utf8').trim();
      const message = `${command} failed (${signal ?? `exit code ${code}`}): ${stderr}`;
      // SIGKILL comes only from the timeout.
      reject(new CommandError(message, { timedOut: signal === 'SIGKILL', output: text }));
    });
    // Ignores EPIPE: a program may exit without reading its input, and its exit code decides.
    child.stdin.on('error', () => undefined);
    child.stdin.end(stdin);
  });
