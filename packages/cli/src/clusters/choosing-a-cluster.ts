// Most commands choose a cluster by --name, kubectl's by a kubeconfig, and "lab run" by --cluster.
import { join } from 'node:path';
import { type Context, shellWord } from '@wherry/clusters/home';
import type { Command } from 'commander';

export function takesClusterName(command: Command): boolean {
  // The --name of `expose` means something else.
  return command.options.some(({ flags }) => flags === '--name <cluster>');
}

/** With one of these flags, a command works on something other than a cluster of this computer. */
const otherTargets = ['out', 'endpoints', 'dataDir', 'compose', 'host', 'hosts', 'vagrant'];

/** The commands that make or remove a cluster or a node. */
const lifeCommands = ['up', 'down', 'join', 'reset'];

/**
 * Gives a command that lacks its `--name` the cluster of the rule that all commands share.
 * @throws CommandError if two clusters could be meant
 */
export async function fillInName(context: Context, command: Command): Promise<void> {
  const flags = command.opts();
  if (command.getOptionValueSource('name') === 'cli' || otherTargets.some((flag) => flags[flag] !== undefined)) {
    return;
  }
  const { chooseCluster } = await import('@wherry/kubectl/lazy');
  const { name } = chooseCluster(context, {}, lifeCommands.includes(command.name()) ? 'life' : 'daemons');
  if (name !== flags['name']) {
    command.setOptionValueWithSource('name', name, 'env');
  }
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
