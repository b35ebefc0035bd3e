import { Failure } from '@wherry/kubectl/failure';
import { normalizeArguments } from '@wherry/kubectl/portable';
import { commandNames } from '../commands/names.ts';
import { builtins, commandTree } from './builtins.ts';
import { filterNames } from './filters.ts';
import { argumentsOf, type Pipeline, parseLine } from './parse-line.ts';

const reading: readonly string[] = [
  ...'get describe explain diff logs wait events why top api-resources api-versions cluster-info version'.split(' '),
  ...['status', 'auth can-i', 'auth whoami', 'rollout status', 'rollout history', 'apply view-last-applied'],
  ...['daemon list', 'daemon logs', 'fault list', 'fault kinds'],
  ...['store status', 'store hashkv', 'store member list', 'store alarm list', 'store snapshot status'],
  ...['--help', '-h', ...Object.keys(builtins), ...filterNames],
];

export function onlyReads(line: string): boolean {
  try {
    return parseLine(line).flat(2).every(isReading);
  } catch (error) {
    // The line, or a command in it, is refused. What comes before that command may still run.
    if (error instanceof Failure) return !/[;&|\n]/.test(line);
    throw error;
  }
}

/** @throws Failure for a line that the shell refuses */
export const changesOf = (line: string): readonly Pipeline[] =>
  parseLine(line)
    .flat()
    .filter((pipeline) => !pipeline.every(isReading))
    .map((pipeline) => pipeline.map(argumentsOf));

function isReading(words: readonly string[]): boolean {
  const args = normalizeArguments(argumentsOf(words), commandTree());
  if (reading.some((path) => path.split(' ').every((name, index) => args[index] === name))) return true;
  if (!commandNames.includes(args[0] ?? '')) return false;
  const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const dryRun = flags.flatMap((flag, at) =>
    flag === '--dry-run' ? flags[at + 1] : (/^--dry-run=(.*)/.exec(flag)?.[1] ?? []),
  );
  return flags.includes('--help') || flags.includes('-h') || ['client', 'server'].includes(dryRun.at(-1) ?? '');
}
