import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

/** `wherry certificate approve` and `deny`: a person's word on what nobody decides by itself. */
export const certificateCommand: CommandDefinition = (parent, context) => {
  const group = parent.command('certificate').description('Approve and deny certificate signing requests');
  for (const [verb, description] of [
    ['approve', 'Let certificates be signed'],
    ['deny', 'Let certificates not be signed'],
  ] as const) {
    withConnectionFlags(group.command(`${verb} <requests...>`))
      .description(description)
      .action(async (names: readonly string[], flags: ConnectionFlags) => {
        const { decide } = await import('./certificate.ts');
        await decide(context, verb, names, flags);
      });
  }
};
