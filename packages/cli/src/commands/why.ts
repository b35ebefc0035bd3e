import { type CommandDefinition, type OtherClusterFlags, withOtherClusterFlags } from '@wherry/clusters/home';
import * as kubectl from '@wherry/kubectl';
import { providerOf, targetOfKubeconfig } from '../clusters/open.ts';
import { otherCluster } from '../clusters/select.ts';

/** Like kubectl's commands, `why` finds its cluster by a kubeconfig. */
export const whyCommand: CommandDefinition = (parent, context) => {
  const command = kubectl.whyCommand(
    parent,
    context,
    async (flags) => (await import('../clusters/why-sources.ts')).openWhySources(context, flags),
    async (flags, _, here) => {
      const other = await otherCluster(context, command.opts<OtherClusterFlags>());
      if (other === undefined) {
        const target = await targetOfKubeconfig(context, flags);
        if (target !== undefined) {
          await providerOf(target).enter({ needsOnlyFolder: true });
        }
      } else if (flags.kubeconfig === undefined) {
        command.setOptionValue('kubeconfig', other.kubeconfig);
      }
      await here();
    },
  );
  withOtherClusterFlags(command);
};
