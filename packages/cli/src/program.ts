import { Command } from 'commander';
import { commands, commandsByUse } from './commands/registry.ts';
import { commandPath, namedCluster, runInsideIfNeeded } from './container/forward-hook.ts';
import { hasOtherTarget } from './container/forwarded-commands.ts';
import type { Context } from './context/context.ts';
import { rejectDisplaced } from './daemons/origin.ts';
import { runOnMachinesIfNeeded } from './machines/hook.ts';
import { hollowWarning } from './state/config.ts';
import { checkFormat, unknownFormat, unlessDamaged } from './state/format-version.ts';
import { clusterLayout } from './state/layout.ts';
import { isOwnCluster, readConfig } from './state/stored-config.ts';

/**
 * Builds the command tree. No command's implementation is loaded until it runs.
 * @param words the raw arguments
 */
export function createProgram(context: Context, words: readonly string[] = []): Command {
  const program = new Command('wherry')
    .description('Kubernetes small enough to read and real enough to trust.')
    .helpOption('-h, --help', 'show help')
    .showHelpAfterError('(add --help for help)')
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error: /, 'wherry: ')) });
  const [first = 'help'] = words;
  const mayListCommands = first === 'help' || first.startsWith('-');
  for (const define of mayListCommands ? commands : commandsByUse) {
    define(program, context);
    // Defining all takes 15 ms, and only "completion" reads the other commands.
    if (words[0] !== 'completion' && program.commands.some((command) => command.name() === words[0])) break;
  }
  program.hook('preAction', (_, action) => rejectUnknownFormat(context, action));
  program.hook('preAction', (_, action) => rejectDisplacedFolder(context, action));
  program.hook('preAction', (_, action) => warnAboutHollowNodes(context, action));
  program.hook('preAction', (_, action) => runInsideIfNeeded(context, action, words));
  program.hook('preAction', (_, action) => runOnMachinesIfNeeded(context, action));
  return program;
}

/** Applies to every command with `--name <cluster>`. kubectl-style commands check when they resolve the kubeconfig. */
function rejectUnknownFormat(context: Context, action: Command): void {
  const layout = namedCluster(context, action);
  if (layout !== undefined) checkFormat(layout.folder);
}

/** These handle a copied or moved folder themselves, or reach no cluster through it. */
const anyFolderCommands = [
  'up',
  'down',
  'reset',
  'daemon exec',
  'daemon logs',
  'pki expiration',
  'store snapshot status',
  'fault kinds',
];

function rejectDisplacedFolder(context: Context, action: Command): void {
  if (anyFolderCommands.includes(commandPath(action)) || hasOtherTarget(action.opts())) return;
  const layout = namedCluster(context, action);
  if (layout !== undefined) rejectDisplaced(layout);
}

/**
 * If nodes fell back to the hollow runtime, every command warns, so that simulated containers are not taken for real.
 */
function warnAboutHollowNodes(context: Context, action: Command): void {
  const [command = ''] = commandPath(action).split(' ');
  if (['up', 'down', 'with-cluster', 'envtest'].includes(command)) return;
  const layout = namedCluster(context, action) ?? clusterLayout(context.home, 'default');
  const config =
    isOwnCluster(layout) && unknownFormat(layout.folder) === undefined
      ? unlessDamaged(() => readConfig(layout))
      : undefined;
  if (config?.hollowReason !== undefined) context.terminal.err(hollowWarning(config.hollowReason));
}
