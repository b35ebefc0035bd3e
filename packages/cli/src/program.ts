import { Command } from 'commander';
import { explainName, takesClusterName } from './clusters/choosing-a-cluster.ts';
import { warnAboutHollowNodes } from './clusters/open.ts';
import type { ClusterFlag } from './commands/options.ts';
import { commands, commandsByUse } from './commands/registry.ts';
import { envtestCommand, withClusterCommand } from './commands/with-cluster.ts';
import type { Context } from './context/context.ts';
import { checkFormat } from './state/format-version.ts';
import { clusterLayout } from './state/layout.ts';

/** Builds the command tree. No command's implementation is loaded until it runs. */
export function createProgram(context: Context): Command {
  const program: Command = new Command('wherry')
    .description('Wherry is Kubernetes that you can read, run anywhere and break on purpose.')
    .helpOption('-h, --help', 'show help')
    .showHelpAfterError('(add --help for help)')
    .configureOutput({
      outputError: (text, write) => write(explainName(text, program, context).replace(/^error: /, 'wherry: ')),
    });
  const { words = [] } = context;
  const [first = 'help'] = words;
  const mayListCommands = first === 'help' || first.startsWith('-');
  const withOwnCluster: Command[] = [];
  for (const define of mayListCommands ? commands : commandsByUse) {
    define(program, context);
    if (define === withClusterCommand || define === envtestCommand) withOwnCluster.push(...program.commands.slice(-1));
    // Defining all takes 15 ms, and only "completion" reads the other commands.
    if (words[0] !== 'completion' && program.commands.some((command) => command.name() === words[0])) break;
  }
  return program.hook('preAction', (_, action) => {
    // The other commands check the format when they read the kubeconfig.
    if (takesClusterName(action)) checkFormat(clusterLayout(context.home, action.opts<ClusterFlag>().name).folder);
    else if (!withOwnCluster.some((command) => command === action || command === action.parent))
      warnAboutHollowNodes(context, clusterLayout(context.home, 'default'));
  });
}
