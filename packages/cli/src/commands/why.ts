import * as kubectl from '@wherry/kubectl';
import type { CommandDefinition } from '../context/context.ts';

export const whyCommand: CommandDefinition = (parent, context) =>
  kubectl.whyCommand(parent, context, async (flags) => (await import('../why/why-site.ts')).whySite(context, flags));
