import type { ApiRequest, ApiResponse, Transport } from '@wherry/client';
import { describeError, Exit, Failure, isUnreachable } from '@wherry/kubectl/failure';
import * as kubectl from '@wherry/kubectl/portable';
import { CommanderError } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { NeedsRealCluster } from '../cluster/needs-real.ts';
import { apiAddress } from '../daemons/settings.ts';
import { AFTER_SIGINT } from '../sh/exit-codes.ts';
import type { Context } from './definition.ts';
import { kubectlCommands } from './definitions.ts';
import { simulatedInteraction, type User } from './interaction.ts';
import { createProgram, type ProgramOptions, type Write } from './program.ts';
import { textFiles } from './text-files.ts';
import { Waits } from './waits.ts';

/** A command whose output is kept fails if it writes more. */
const OUTPUT_CHARACTERS_MAX = 64 << 20;

export interface CommandResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Standard output and standard error together, in the order in which they were written. */
  readonly output: string;
}

export interface CommandOptions extends ProgramOptions, Pick<Context, 'status'> {
  readonly files: kubectl.Files;
  readonly user?: User;
  readonly onResponse?: (request: ApiRequest, response: ApiResponse) => void;
  /** Ends the command, which writes nothing more. */
  readonly signal: AbortSignal;
  /** Follows the message of a command that needs a real cluster. */
  readonly realHint?: string;
}

/** Runs `wherry <words>` inside the simulation. It completes only while time passes: see `SimulatedCluster.run`. */
export async function runCommand(
  cluster: SimulatedCluster,
  words: readonly string[],
  signal: AbortSignal,
  files = textFiles({}),
): Promise<CommandResult> {
  const written = { stdout: '', stderr: '', output: '' };
  const write: Write = (text, stream) => {
    if (stream === 'stdout') {
      checkLength(written.output);
    }
    written[stream] += text;
    written.output += text;
  };
  const code = await streamCommand(cluster, words, { files, signal, write });
  return { code, ...written };
}

/** @throws Failure if no more output can be kept */
function checkLength(output: string): void {
  if (output.length > OUTPUT_CHARACTERS_MAX) {
    throw new Failure('the command wrote more than 64 MiB');
  }
}

/**
 * Works like `runCommand`, but writes the output while the command runs.
 * @returns the exit code
 */
export async function streamCommand(
  cluster: SimulatedCluster,
  words: readonly string[],
  options: CommandOptions,
): Promise<number> {
  const { signal } = options;
  const { timeline, clock } = cluster.world;
  // In an event of its own, it does not matter how many microtasks an engine takes for an `import()`.
  await new Promise<void>((resolve) => timeline.after(0, resolve));
  if (signal.aborted) {
    return AFTER_SIGINT;
  }
  const write: Write = (text, stream) => {
    if (!signal.aborted) {
      options.write(text, stream);
    }
  };
  const waits = new Waits(timeline);
  const connect = (address?: string): Transport => {
    const transport = waits.transport(cluster.transport(address));
    const request: Transport['request'] = async (given) => {
      const response = await transport.request({ ...given, signal: given.signal ?? signal });
      options.onResponse?.(given, response);
      return response;
    };
    return { ...transport, request };
  };
  const context: Context = {
    cluster,
    connect,
    status: options.status,
    home: '',
    environment: {},
    terminal: kubectl.textTerminal((stream, text) => write(text, stream)),
    clock: waits.clock(clock),
    signal,
    checkClusterFormat: () => undefined,
    machine: kubectl.simulatedMachine(
      { ...options.files, ...simulatedInteraction(cluster, options.user ?? {}, waits) },
      `https://${apiAddress(cluster.settings)}`,
      connect,
    ),
  };
  try {
    const program = createProgram(words[0], context, { ...options, write });
    const normalized = kubectl.normalizeArguments(words, program);
    if (Object.hasOwn(kubectlCommands, normalized[0] ?? '')) {
      await program.parseAsync(normalized, { from: 'user' });
    } else {
      await waits.on(untilAborted(program.parseAsync(normalized, { from: 'user' }), signal));
    }
    return signal.aborted ? AFTER_SIGINT : Number(context.machine.outcome.exitCode ?? 0);
  } catch (error) {
    if (signal.aborted) {
      return AFTER_SIGINT;
    }
    if (error instanceof Exit) {
      return error.code;
    }
    if (error instanceof CommanderError) {
      return error.exitCode;
    }
    const isKubectls = kubectl.isServerError(error) || error instanceof kubectl.CommandError;
    const hint = error instanceof NeedsRealCluster ? (options.realHint ?? '') : '';
    const problem = isUnreachable(error) ? 'Cannot reach the API server: ' : '';
    context.terminal.err(isKubectls ? kubectl.errorText(error) : `wherry: ${problem}${describeError(error)}${hint}`);
    return 1;
  } finally {
    waits.end();
  }
}

/** What `work` has begun in the cluster goes on. */
function untilAborted(work: Promise<unknown>, signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) {
      resolve(undefined);
    }
    signal.addEventListener('abort', resolve, { once: true });
    void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', resolve));
  });
}
