import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export const certificateCommand: CommandDefinition = (parent, context) => {
  const group = parent.command('certificate').description('Approve and deny certificate signing requests');
  for (const [verb, description] of [
    ['approve', 'Approve certificate signing requests'],
    ['deny', 'Deny certificate signing requests'],
  ] as const) {
    withConnectionFlags(group.command(`${verb} <requests...>`))
      .description(description)
      .action(async (names: readonly string[], flags: ConnectionFlags) => {
        const { decide } = await import('./certificate.ts');
        await decide(context, verb, names, flags);
      });
  }
};
