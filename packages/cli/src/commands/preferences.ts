// The user's kuberc applies to kubectl's commands. A mistake in it must not keep anybody from stopping a cluster.
import { existsSync } from 'node:fs';
import { type Context, isExperimentStep } from '@wherry/clusters/home';
import { locateKuberc } from '@wherry/kubectl';
import { Command } from 'commander';
import { commandsWithPreferences } from './registry.ts';

/**
 * An experiment's step has no preferences, since its outcome must not depend on who runs it.
 * @param program has at least the command that the first word names
 * @returns the command line with its alias resolved, and with the defaults that it lacks
 */
export async function withPreferences(
  context: Context,
  words: readonly string[],
  program: Command,
): Promise<readonly string[]> {
  const location = isExperimentStep(context) || words.length === 0 ? undefined : locateKuberc(context);
  if (location === undefined || !(location.isExplicit || existsSync(location.path))) {
    return words;
  }
  const affected = new Command();
  for (const define of commandsWithPreferences) {
    define(affected, context);
  }
  const isNamedIn = ({ commands }: Command): boolean => commands.some((command) => command.name() === words[0]);
  if (isNamedIn(program) && !isNamedIn(affected)) {
    return words;
  }
  const { applyPreferences, preferencesOf } = await import('@wherry/kubectl/lazy');
  const warn = (text: string): void => context.terminal.err(text);
  return applyPreferences(words, preferencesOf(context, warn), affected, warn);
}
