// Most commands choose a cluster by --name, kubectl's by a kubeconfig, and "lab run" by --cluster.
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Context } from '../context/context.ts';
import { shellWord } from '../host/shell-quote.ts';

export function takesClusterName(command: Command): boolean {
  // The --name of `expose` means something else.
  return command.options.some(({ flags }) => flags === '--name <cluster>');
}

/** Adds to commander's error for an unknown `--name` how that command chooses its cluster. Other errors stay as they are. */
export function explainName(text: string, program: Command, { words, home, environment }: Context): string {
  if (!/unknown option '--name[=']/.test(text)) {
    return text;
  }
  let command = program;
  for (const word of words) {
    command = command.commands.find((each) => each.name() === word || each.aliases().includes(word)) ?? command;
  }
  const index = words.findIndex((word) => /^--name(=|$)/.test(word));
  const given = words[index]?.split('=')[1] ?? words[index + 1] ?? '';
  const name = /^[a-z0-9][a-z0-9-]*$/.test(given) ? given : 'NAME';
  const has = (flag: string): boolean => command.options.some(({ long }) => long === flag);
  const explained = (advice: string): string => `${text.split('\n')[0]}\n${advice}\n`;
  if (takesClusterName(command)) {
    return explained('Write --name after the command.');
  }
  if (command.parent?.name() === 'lab' && has('--cluster')) {
    return explained(`To use a running cluster, give --cluster ${name}`);
  }
  if (has('--kubeconfig')) {
    const variable = `${environment['KUBECONFIG'] ? 'unset KUBECONFIG and set' : 'set'} WHERRY_CLUSTER=${name}`;
    const flag = `--kubeconfig ${shellWord(join(home, name, 'kubeconfig'))}`;
    return explained(`As in kubectl, a kubeconfig chooses the cluster of this command: ${variable}, or give ${flag}`);
  }
  return text;
}
