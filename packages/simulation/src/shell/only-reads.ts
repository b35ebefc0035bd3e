import { normalizeArguments } from '@wherry/kubectl/portable';
import { commandNames } from '../commands/names.ts';
import { parse } from '../sh/parse.ts';
import { commandsOf, SyntaxProblem, textOf } from '../sh/syntax.ts';
import { argumentsOf, commandTree } from './command-tree.ts';
import { programNames } from './programs.ts';

const reading: readonly string[] = [
  ...'get describe explain diff logs wait events why top api-resources api-versions cluster-info version'.split(' '),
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

export function onlyReads(line: string): boolean {
  try {
    return [...commandsOf(parse(line))].every(
      (command) => command.kind !== 'simple' || isReading(command.words.map(textOf)),
    );
  } catch (error) {
    // The shell refuses the whole line.
    if (error instanceof SyntaxProblem) return true;
    throw error;
  }
}

export function isReading(words: readonly string[]): boolean {
  const args = normalizeArguments(argumentsOf(words), commandTree());
  if (reading.some((path) => path.split(' ').every((name, index) => args[index] === name))) return true;
  if (!commandNames.includes(args[0] ?? '')) return false;
  const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const dryRun = flags.flatMap((flag, at) =>
    flag === '--dry-run' ? flags[at + 1] : (/^--dry-run=(.*)/.exec(flag)?.[1] ?? []),
  );
  return flags.includes('--help') || flags.includes('-h') || ['client', 'server'].includes(dryRun.at(-1) ?? '');
}
