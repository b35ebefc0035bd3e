import { type Command, Option } from 'commander';
import { type CommandHost, withCluster } from './host.ts';

const EXIT_CODES = `
Exit code: 0 when every daemon is healthy, 2 when one is not, a certificate has expired or the cluster is down,
1 when there is no such cluster. With -o json the exit code is 0, and the field "healthy" holds the result.`;

export function statusCommand(parent: Command, host: CommandHost): void {
  host
    .withClusterFlags(parent.command('status'))
    .description('show every daemon of a cluster and whether it is healthy, and the active faults')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .addHelpText('after', EXIT_CODES)
    .action(({ output }: { readonly output?: 'json' }, command) =>
      withCluster(host, command, 'status', ({ showStatus }, cluster) => showStatus(host.context, cluster, output)),
    );
}
