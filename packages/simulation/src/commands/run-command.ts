import * as kubectl from '@wherry/kubectl';
import { describeError, Exit, Failure } from '@wherry/kubectl/failure';
import { Command, CommanderError } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { apiAddress } from '../daemons/settings.ts';
import { commandNames, defineCommand, isOwnCommand } from './definitions.ts';
import { Waits } from './waits.ts';

/** A command that writes more fails. */
const OUTPUT_CHARACTERS_MAX = 64 << 20;

export interface CommandResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Both, in the order of writing. */
  readonly output: string;
}

/** Runs `wherry <words>` inside the simulation. It completes only while time passes: see `SimulatedCluster.run`. */
export async function runCommand(
  cluster: SimulatedCluster,
  words: readonly string[],
  signal: AbortSignal,
): Promise<CommandResult> {
  const written = { stdout: '', stderr: '', output: '' };
  const write = (stream: 'stdout' | 'stderr', text: string): void => {
    if (written.output.length > OUTPUT_CHARACTERS_MAX) throw new Failure('the command wrote more than 64 MiB');
    written[stream] += text;
    written.output += text;
  };
  const waits = new Waits(cluster.world.timeline);
  const simulated: kubectl.Simulated = {
    server: `https://${apiAddress(cluster.settings)}`,
    connect: () => waits.transport(cluster.transport()),
  };
  const context: kubectl.Context = {
    home: '',
    environment: {},
    terminal: kubectl.textTerminal(write),
    clock: waits.clock(cluster.world.clock),
    signal,
    checkClusterFormat: () => undefined,
    simulated,
  };
  try {
    const program = new Command('wherry').exitOverride().configureOutput({
      writeOut: (text) => write('stdout', text),
      writeErr: (text) => write('stderr', text.replace(/^error: /, 'wherry: ')),
    });
    const [name = ''] = words;
    if (!defineCommand(name, program, context, cluster))
      throw new Failure(`A simulated cluster has no command "${name}": it has ${commandNames.join(', ')}`);
    // kubectl's commands load their code and read files. The others do nothing but wait for the cluster.
    const parsing = program.parseAsync(kubectl.normalizeArguments(words, program), { from: 'user' });
    await (isOwnCommand(name) ? waits.on(parsing) : parsing);
    return { code: simulated.exitCode ?? 0, ...written };
  } catch (error) {
    if (error instanceof Exit) return { code: error.code, ...written };
    if (error instanceof CommanderError) return { code: error.exitCode, ...written };
    const isKubectls = kubectl.isServerError(error) || error instanceof kubectl.CommandError;
    const text = `${isKubectls ? kubectl.errorText(error) : `wherry: ${describeError(error)}`}\n`;
    return { code: 1, ...written, stderr: written.stderr + text, output: written.output + text };
  } finally {
    waits.end();
  }
}
