import { faultCommands as defineFault } from '@wherry/clusters/commands';
import { type CommandDefinition, uninterrupted, withClusterFlags } from '@wherry/clusters/home';
import { commandHost, selectCluster } from '../clusters/select.ts';

/** `wherry fault`, with the expiry process that a real cluster needs. */
export const faultCommands: CommandDefinition = (parent, context) => {
  const group = defineFault(parent, commandHost(context));
  withClusterFlags(group.command('keep', { hidden: true }))
    .description('end faults when they expire')
    .action(async (_, command) => {
      const { keepFaults } = await import('../faults/fault-lifecycle.ts');
      await keepFaults(context, await selectCluster(uninterrupted(context), command, { needsOnlyFolder: true }));
    });
  group
    .command('on-pod <request>', { hidden: true })
    .description('break or restore a pod of the node on which this runs')
    .action(async (request: string) =>
      (await import('../faults/pod-faults.ts')).servePodRequest(context, JSON.parse(request)),
    );
};
