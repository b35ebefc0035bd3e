import type { Command } from 'commander';
import type { Context } from '../commands/definition.ts';
import { createProgram } from '../commands/program.ts';

let tree: Command | undefined;

/** Returns all commands for inspection. They cannot run, since they have no context and no cluster. */
export function commandTree(): Command {
  tree ??= createProgram(undefined, { cluster: {} } as Context, { write() {} });
  return tree;
}

export const PROGRAM_NAMES: readonly string[] = ['kubectl', 'k', 'wherry'];

/** The arguments of `wherry`, which may be called by another name or left out. Without any, it shows its help. */
export function argumentsOf(words: readonly string[]): readonly string[] {
  const rest = PROGRAM_NAMES.includes(words[0] ?? '') ? words.slice(1) : words;
  if (rest[0] === 'help') {
    return [...rest.slice(1), '--help'];
  }
  return rest.length === 0 ? ['--help'] : rest;
}
