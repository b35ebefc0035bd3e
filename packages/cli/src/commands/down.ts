import type { CommandDefinition } from '@wherry/clusters/home';
import { providerEvenIfDamaged, targetOf } from '../clusters/open.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

interface DownFlags extends ClusterFlag {
  readonly delete?: true;
}

export const downCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'down', 'stop a cluster and keep its data')
    .option('--delete', 'also delete its data, certificates, containers and network')
    .action((flags: DownFlags) => providerEvenIfDamaged(targetOf(context, flags.name)).down(flags.delete === true));
};
