import { ownValue, suggest } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { unsimulatedCommands } from '@wherry/lab';
import { Command } from 'commander';
import { NeedsRealCluster } from '../cluster/needs-real.ts';
import type { Context, Definitions } from './definition.ts';
import { kubectlCommands, ownCommands } from './definitions.ts';
import { commandGroups } from './names.ts';

export type Write = (text: string, stream: 'stdout' | 'stderr') => void;

export interface ProgramOptions {
  readonly write: Write;
  /**
   * The width of the help.
   * @default 80
   */
  readonly columns?: number | undefined;
  /** More commands, which do nothing but wait for the cluster. */
  readonly more?: Definitions;
  /** Follows the list of commands. */
  readonly epilogue?: string;
}

/**
 * Builds the command tree.
 * @param first the first argument; if it names a command, the others are left out, which is faster
 */
export function createProgram(first: string | undefined, context: Context, options: ProgramOptions): Command {
  const { more = {} } = options;
  const program = newProgram('wherry', options);
  const definitions: Definitions = { ...kubectlCommands, ...ownCommands, ...more };
  const named = ownValue(definitions, first ?? '');
  if (named !== undefined) {
    named(program, context);
    return program;
  }
  for (const [heading, names] of Object.entries({ ...commandGroups, Other: Object.keys(more) })) {
    program.commandsGroup(`${heading}:`);
    for (const name of names) {
      definitions[name]?.(program, context);
    }
  }
  // Without their arguments, the commands fit a narrow terminal.
  program.configureHelp({ subcommandTerm: (command) => command.name(), minWidthToWrap: 20 });
  program.addHelpText('after', options.epilogue ?? '');
  program.helpCommand('help [command]', "Show this list, or a command's flags");
  for (const [name, reason] of Object.entries(unsimulatedCommands)) {
    if (Object.hasOwn(more, name)) {
      continue;
    }
    const hidden = program.command(name, { hidden: true }).helpOption(false);
    hidden
      .allowUnknownOption()
      .allowExcessArguments()
      .action(() => {
        throw new NeedsRealCluster(`${missing(name)}: ${reason}`);
      });
  }
  return program.on('command:*', ([name = '']: readonly string[]) => {
    throw new Failure(missing(name) + (suggest(name, Object.keys(definitions)) || '; "help" lists the commands'));
  });
}

const missing = (name: string): string => `A simulated cluster has no command "${name}"`;

/** A command that uses nothing of the process that it runs in. Its subcommands inherit that. */
export function newProgram(name: string, { write, columns = 80 }: ProgramOptions): Command {
  return new Command(name)
    .exitOverride()
    .helpOption('-h, --help', 'show help')
    .configureOutput({
      writeOut: (text) => write(text, 'stdout'),
      writeErr: (text) => write(text.replace(/^error: /, `${name}: `), 'stderr'),
      getOutHelpWidth: () => columns,
      getErrHelpWidth: () => columns,
      getOutHasColors: () => false,
      getErrHasColors: () => false,
    });
}
