import { startProgram } from '../programs/start-program.ts';
import { readAtMost } from '../streams/read-at-most.ts';

/** Limit on a command's output. */
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;
/** Loading the rules of 10,000 Services takes seconds. */
const COMMAND_MS_MAX = 120_000;
/** The exit code of a shell that cannot find a program. */
const NOT_FOUND = 127;
/** For a missing program `exec` exits with 126 if a folder on the PATH cannot be searched. */
const LOOK_UP = `command -v "$1" >/dev/null || { echo "$1: not found" >&2; exit ${NOT_FOUND}; }`;

export interface CommandResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program with optional standard input. A missing program is a result, not an error: see `isNotInstalled`. */
export type RunCommand = (argv: readonly string[], input?: string) => Promise<CommandResult>;

/**
 * Runs programs on this machine. Node's own pipes are sockets, which nft 1.0.9 refuses to read, so input passes through
 * a real pipe.
 * @param prefix put before each command, for example `nsenter --net=…` or `ip netns exec x`
 */
export function commandRunner(prefix: readonly string[] = []): RunCommand {
  return async (argv, input) => {
    const script = `${LOOK_UP}; ${input === undefined ? 'exec "$@" </dev/null' : 'cat | "$@"'}`;
    const [command = '', ...rest] = [...prefix, '/bin/sh', '-c', script, 'sh', ...argv];
    // Use a separate process group, so that the whole pipeline can be killed.
    const child = startProgram(command, rest, { detached: true });
    const done = Promise.withResolvers<number>();
    const overdue = AbortSignal.timeout(COMMAND_MS_MAX);
    const abandon = () => done.reject(new Error(`${argv.join(' ')} has not ended after ${COMMAND_MS_MAX} ms`));
    overdue.addEventListener('abort', abandon);
    child.once('error', (cause) => done.reject(new Error(`Cannot run ${command}: ${cause.message}`, { cause })));
    child.once('close', (code) => done.resolve(code ?? -1));
    // A program that exits early closes its input; the exit code reports the reason.
    child.stdin.on('error', () => child.stdin.destroy());
    child.stdin.end(input);
    try {
      const [code, stdout, stderr] = await Promise.all([done.promise, textOf(child.stdout), textOf(child.stderr)]);
      return { code, stdout, stderr };
    } finally {
      overdue.removeEventListener('abort', abandon);
      const isRunning = child.exitCode === null && child.signalCode === null;
      if (child.pid !== undefined && isRunning) {
        process.kill(-child.pid, 'SIGKILL');
      }
    }
  };
}

export function isNotInstalled({ code }: CommandResult): boolean {
  return code === NOT_FOUND;
}

/** Whether the program is missing or the kernel lacks its subsystem, in which case no such rules can exist. */
export function isUnavailable(result: CommandResult): boolean {
  return isNotInstalled(result) || /not supported/i.test(result.stderr);
}

/** Why a program cannot be used. */
export interface Refusal {
  readonly isInstalled: boolean;
  /** The reason is one line of text. */
  readonly reason: string;
}

const REASON_CHARACTERS_MAX = 300;

export function refusalOf(program: string, result: CommandResult): Refusal {
  if (isNotInstalled(result)) {
    return { isInstalled: false, reason: `${program} is not installed` };
  }
  const lines = result.stderr.split('\n').map((line) => line.trim());
  // Keep the error and the command that nft echoes, but not the underline.
  const details = lines.filter((line) => !/^[\s^~]*$/.test(line)).slice(0, 2);
  const reason = details.join(' ').slice(0, REASON_CHARACTERS_MAX) || `exit code ${result.code}`;
  return { isInstalled: true, reason: `${program} refused: ${reason}` };
}

async function textOf(output: AsyncIterable<Buffer>): Promise<string> {
  return String(await readAtMost(output, OUTPUT_BYTES_MAX, `A command printed more than ${OUTPUT_BYTES_MAX} bytes`));
}
