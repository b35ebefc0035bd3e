import * as kubectl from '@wherry/kubectl';
import type { CommandDefinition } from '../context/context.ts';
import { clusterOption } from './options.ts';

export const storeCommands: CommandDefinition = (parent, context) =>
  kubectl.storeCommands(parent, {
    clusterOption,
    open: async (flags) => (await import('../store/site.ts')).storeSite(context, flags),
  });
