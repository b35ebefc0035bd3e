import * as kubectl from '@wherry/kubectl';
import { clusterAt, targetOfKubeconfig } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';

export const whyCommand: CommandDefinition = (parent, context) =>
  kubectl.whyCommand(
    parent,
    context,
    async (flags) => (await import('../why/why-site.ts')).whySite(context, flags),
    async (flags, command, here) => {
      const target = await targetOfKubeconfig(context, flags);
      await (target === undefined ? here() : clusterAt(target, command).why(here));
    },
  );
