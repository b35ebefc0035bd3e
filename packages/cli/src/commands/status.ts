import { statusCommand as defineStatus } from '@wherry/clusters/commands';
import type { CommandDefinition } from '@wherry/clusters/home';
import { Option } from 'commander';
import { commandHost } from '../clusters/select.ts';

export const statusCommand: CommandDefinition = (parent, context) => defineStatus(parent, commandHost(context));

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
