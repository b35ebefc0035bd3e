import * as kubectl from '@wherry/kubectl';
import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import { clusterOption } from './options.ts';

export const storeCommands: CommandDefinition = (parent, context) =>
  kubectl.storeCommands(parent, {
    clusterOption,
    open: async (flags) => (await import('../store/site.ts')).storeSite(context, flags),
    locate(flags, command, here) {
      const hasOtherTarget = flags.endpoints !== undefined || flags.dataDir !== undefined;
      return openCluster(context, command, { hasOtherTarget }).store(here);
    },
  });
