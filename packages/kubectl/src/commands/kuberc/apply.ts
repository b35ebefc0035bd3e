// Rewrites a command line by the user's aliases and defaults. Upstream: k8s.io/kubectl/pkg/kuberc/kuberc.go, Apply.
import type { Warn } from '@wherry/client';
import type { Command } from 'commander';
import { findCommand } from '../../command-line/arguments.ts';
import { CommandError } from '../../errors/command-error.ts';
import type { OptionDefaults, Preferences } from '../../session/preferences.ts';

/**
 * An alias never replaces a command, and has only its own options, not the defaults of its command.
 * @param program has the commands to which preferences apply
 * @throws CommandError if a preference for this command names a command or a flag that does not exist
 */
export function applyPreferences(
  words: readonly string[],
  { aliases = [], defaults = [] }: Preferences,
  program: Command,
  warn: Warn,
): readonly string[] {
  const { command, names, flags, rest } = findCommand(words, program);
  const named = (text: string) => findCommand(text.trim().split(/\s+/), program);

  if (command === program) {
    const [name, ...args] = rest;
    const alias = aliases.find((each) => each.name === name);
    if (alias === undefined) {
      return words;
    }
    const target = named(alias.command);
    if (target.command === program) {
      throw new CommandError(`kuberc: command "${alias.command}" not found to set alias "${name}"`);
    }
    const added = defaultFlags(alias.options ?? [], target.command, words);
    return [...target.names, ...flags, ...added, ...(alias.prependArgs ?? []), ...args, ...(alias.appendArgs ?? [])];
  }

  const added: string[] = [];
  for (const entry of defaults) {
    const target = named(entry.command).command;
    if (target === program) {
      warn(`Warning: command "${entry.command}" not found to set kuberc override`);
    } else if (target === command) {
      added.push(...defaultFlags(entry.options ?? [], command, words));
    }
  }
  return [...names, ...flags, ...added, ...rest];
}

/** The flags for those options that the command line does not have itself. */
function defaultFlags(options: OptionDefaults, command: Command, words: readonly string[]): readonly string[] {
  return options.flatMap(({ name, default: value }) => {
    const known = command.options.filter(({ long }) => long === `--${name}` || long === `--no-${name}`);
    if (known.length === 0) {
      throw new CommandError(`kuberc: invalid flag ${name} for command ${command.name()}`);
    }
    const letter = known.find(({ short }) => short !== undefined)?.short?.slice(1);
    return words.some((word) => setsFlag(word, name, letter)) ? [] : [`--${name}=${value}`];
  });
}

/** A short flag may have its value attached, as in `-oyaml`, or stand among others, as in `-it`. */
function setsFlag(word: string, name: string, letter: string | undefined): boolean {
  if (word === `--${name}` || word.startsWith(`--${name}=`)) {
    return true;
  }
  return (
    letter !== undefined && (word.startsWith(`-${letter}`) || (/^-[a-zA-Z]+$/.test(word) && word.includes(letter)))
  );
}
