import { collectArray, withConnectionFlags } from '@wherry/kubectl';
import type { CommandDefinition } from '../context/context.ts';
import type { WhyFlags } from '../why/why.ts';

export const whyCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('why'))
    .description('Show who changed an object and why; for a pod, also explain the scheduling decision')
    .argument('<object...>', 'kind/name, kind name, or the name of a pod')
    .option('--all', 'show all nodes, scheduling attempts and changes')
    .option('-o, --output <format>', 'output format: json')
    .option('--scheduler <url>', "scheduler to ask (default: this machine's); may be repeated", collectArray)
    .action(async (words: readonly string[], flags: WhyFlags) =>
      (await import('../why/why.ts')).why(context, words, flags),
    );
};
