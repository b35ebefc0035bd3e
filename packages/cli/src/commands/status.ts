import { Option } from 'commander';
import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import type { StatusFlags } from '../operations/status.ts';
import { clusterCommand } from './options.ts';

export const statusCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'status', 'show every daemon of a cluster and whether it is healthy, and the active faults')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .addHelpText('after', exitCodes)
    .action((flags: StatusFlags, command) => openCluster(context, command).status(flags));
};

const exitCodes = `
Exit code: 0 when every daemon is healthy, 2 when one is not or the cluster is down, 1 when there is no such cluster.
With -o json the exit code is 0, and the field "healthy" holds the result.`;
