import { type Context, checkFormat, clusterLayout } from '@wherry/clusters/home';
import { Command, Help } from 'commander';
import { explainName, fillInName, takesClusterName } from './clusters/choosing-a-cluster.ts';
import { warnAboutHollowNodes } from './clusters/open.ts';
import type { ClusterFlag } from './commands/options.ts';
import { commands, commandsByUse } from './commands/registry.ts';
import { envtestCommand, withClusterCommand } from './commands/with-cluster.ts';
import { fitError } from './context/columns.ts';
import { adviceForHabit } from './context/habits.ts';

/** Builds the command tree. No command's implementation is loaded until it runs. */
export function createProgram(context: Context): Command {
  const program: Command = new Command('wherry')
    .description('Wherry is Kubernetes that you can read, run anywhere and break on purpose.')
    .helpOption('-h, --help', 'show help')
    .showHelpAfterError('(add --help for help)')
    .configureOutput({
      outputError: (text, write) =>
        write(fitError(context, explainUsage(text, program, context).replace(/^error: /, 'wherry: '))),
    })
    .configureHelp({
      // Commander's least width of 40 leaves the descriptions beside long flags unwrapped at 80 columns.
      minWidthToWrap: 30,
      // The arguments of the longest command would take half of each line of the first list.
      subcommandTerm: (command) => (command.parent === program ? command.name() : new Help().subcommandTerm(command)),
    });
  const { words = [] } = context;
  const [first = 'help'] = words;
  const mayListCommands = first === 'help' || first.startsWith('-');
  const withOwnCluster: Command[] = [];
  for (const define of mayListCommands ? commands : commandsByUse) {
    define(program, context);
    if (define === withClusterCommand || define === envtestCommand) {
      withOwnCluster.push(...program.commands.slice(-1));
    }
    // Defining all takes 15 ms, and only "completion" reads the other commands.
    if (words[0] !== 'completion' && program.commands.some((command) => command.name() === words[0])) {
      break;
    }
  }
  program.hook('preAction', (_, action) => (takesClusterName(action) ? fillInName(context, action) : undefined));
  return program.hook('preAction', (_, action) => {
    // The other commands check the format when they read the kubeconfig.
    if (takesClusterName(action)) {
      checkFormat(clusterLayout(context.home, action.opts<ClusterFlag>().name).folder);
    } else if (!withOwnCluster.some((command) => command === action || command === action.parent)) {
      warnAboutHollowNodes(context, clusterLayout(context.home, 'default'));
    }
  });
}

/** Adds advice to an error of commander. That for a habit replaces commander's guess, which would be "store" for "start". */
function explainUsage(text: string, program: Command, context: Context): string {
  const advice = adviceForHabit(context.words ?? []);
  return advice === undefined ? explainName(text, program, context) : `${text.split('\n')[0]}\n${advice}\n`;
}
