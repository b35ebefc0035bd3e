import type { CommandDefinition } from '@wherry/clusters/home';
import { openCluster } from '../clusters/open.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

interface ResetFlags extends ClusterFlag {
  readonly force?: true;
}

/** `wherry reset`: like `kubeadm reset`. */
export const resetCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'reset', 'undo "wherry join" on this host')
    .option('-f, --force', 'confirm that the pods of the node are stopped and its files deleted')
    .action(async ({ name, force }: ResetFlags, command) => {
      await openCluster(context, command, { acceptsAnyFolder: true }).requireOwnDaemons(command, 'run "kubeadm reset"');
      await (await import('../joining/reset.ts')).reset(context, name, force === true);
    });
};
