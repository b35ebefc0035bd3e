import { Option } from 'commander';
import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import { clusterCommand } from './options.ts';

export const statusCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'status', 'show every daemon of a cluster and whether it is healthy, and the active faults')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .addHelpText('after', exitCodes)
    .action(({ output }, command) => openCluster(context, command).status(output));
};

const exitCodes = `
Exit code: 0 when every daemon is healthy, 2 when one is not, a certificate has expired or the cluster is down,
1 when there is no such cluster. With -o json the exit code is 0, and the field "healthy" holds the result.`;

export const clustersCommand: CommandDefinition = (parent, context) => {
  parent
    .command('clusters')
    .description('list the clusters on this computer')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .addHelpText('after', columns)
    .action(async ({ output }) => (await import('../clusters/list.ts')).listClusters(context, output));
};

const columns = `
KIND is host, container (--in-container), machines (--kubeadm), or joined for a node of a cluster elsewhere.
STATE is running, degraded if only some of its daemons or machines run, or down; copied or moved until the first
"wherry up" in a new place; or unknown. "wherry status" tells whether a cluster is healthy.`;
