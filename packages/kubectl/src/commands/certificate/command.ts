import type { CommandDefinition } from '../../command-line/context.ts';
import { checkedOutput } from '../../command-line/flags.ts';
import type { ObjectFlags } from '../../command-line/object-command.ts';
import { objectCommand } from '../../command-line/object-command.ts';

export interface CertificateFlags extends ObjectFlags {
  readonly output?: string;
}

export const certificateCommand: CommandDefinition = (parent, context) => {
  const group = parent.command('certificate').description('Approve and deny certificate signing requests');
  for (const [verb, description] of [
    ['approve', 'Approve certificate signing requests'],
    ['deny', 'Deny certificate signing requests'],
  ] as const) {
    objectCommand(group, `${verb} [requests...]`)
      .description(description)
      .option('-o, --output <format>', 'print the requests as json, yaml, name, jsonpath=…', checkedOutput)
      .action(async (names: readonly string[], flags: CertificateFlags) => {
        const { decide } = await import('./certificate.ts');
        await decide(context, verb, names, flags);
      });
  }
};
