import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

interface ResetFlags extends ClusterFlag {
  readonly force?: true;
}

/** `wherry reset`: like `kubeadm reset`. */
export const resetCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'reset', 'undo "wherry join" on this host')
    .option('-f, --force', 'confirm that the pods of the node are stopped and its files deleted')
    .action((flags: ResetFlags, command) =>
      openCluster(context, command, { acceptsAnyFolder: true }).reset(flags.force === true),
    );
};
