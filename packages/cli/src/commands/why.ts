import * as kubectl from '@wherry/kubectl';
import { providerOf, targetOfKubeconfig } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';

export const whyCommand: CommandDefinition = (parent, context) =>
  kubectl.whyCommand(
    parent,
    context,
    async (flags) => (await import('../why/why-site.ts')).whySite(context, flags),
    async (flags, _, here) => {
      const target = await targetOfKubeconfig(context, flags);
      if (target !== undefined) await providerOf(target).enter();
      await here();
    },
  );
