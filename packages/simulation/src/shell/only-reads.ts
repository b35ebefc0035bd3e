import { normalizeArguments } from '@wherry/kubectl/portable';
import { commandNames } from '../commands/names.ts';
import { parse } from '../sh/parse.ts';
import { commandsOf, SyntaxProblem, textOf } from '../sh/syntax.ts';
import { argumentsOf, commandTree } from './command-tree.ts';
import { programNames } from './programs.ts';

/** The commands that change nothing in a cluster, by their first words. */
const reading: readonly string[] = [
  'get',
  'describe',
  'explain',
  'diff',
  'logs',
  'wait',
  'events',
  'why',
  'top',
  'api-resources',
  'api-versions',
  'cluster-info',
  'version',
  'status',
  'auth can-i',
  'auth whoami',
  'rollout status',
  'rollout history',
  'apply view-last-applied',
  'daemon list',
  'daemon logs',
  'fault list',
  'fault kinds',
  'store status',
  'store hashkv',
  'store member list',
  'store alarm list',
  'store snapshot status',
  '--help',
  '-h',
  'export',
  'unset',
  ...programNames,
];

/** Whether no command of a terminal's line changes the cluster. */
export function onlyReads(line: string): boolean {
  try {
    return [...commandsOf(parse(line))].every(
      (command) => command.kind !== 'simple' || isReading(command.words.map(textOf)),
    );
  } catch (error) {
    // The shell refuses the whole line.
    if (error instanceof SyntaxProblem) {
      return true;
    }
    throw error;
  }
}

export function isReading(words: readonly string[]): boolean {
  const args = normalizeArguments(argumentsOf(words), commandTree());
  if (reading.some((path) => path.split(' ').every((name, index) => args[index] === name))) {
    return true;
  }
  if (!commandNames.includes(args[0] ?? '')) {
    return false;
  }
  const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  if (flags.includes('--help') || flags.includes('-h')) {
    return true;
  }
  const dryRun = lastDryRun(flags);
  return dryRun === 'client' || dryRun === 'server';
}

/** The value of the last `--dry-run`, which is the one that counts. */
function lastDryRun(flags: readonly string[]): string | undefined {
  let value: string | undefined;
  for (const [index, flag] of flags.entries()) {
    const attached = /^--dry-run=(.*)/.exec(flag)?.[1];
    if (attached !== undefined) {
      value = attached;
    } else if (flag === '--dry-run') {
      value = flags[index + 1];
    }
  }
  return value;
}
