import { resourceTable } from '@wherry/api';
import { describeCommands } from '@wherry/kubectl/portable';
import { allFaultNames, unsimulatedCommands } from '@wherry/lab';
import { filters } from '../sh/filters.ts';
import { commandTree, PROGRAM_NAMES } from './command-tree.ts';
import { EDITORS } from './programs.ts';

/** What the caller knows of the cluster without asking it. */
export interface KnownNames {
  /**
   * @param resource a plural, such as `pods`
   * @param namespace empty for a resource that has none
   */
  names(resource: string, namespace: string): readonly string[];
  readonly daemons: readonly string[];
  readonly files: readonly string[];
  /** The commands that the caller adds to `runLine`. */
  readonly commands?: readonly string[];
}

/** A command up to the word that is being typed. */
interface Typed {
  /** The words that name the command, such as `rollout status`. */
  readonly path: string;
  readonly args: readonly string[];
  readonly namespace: string;
  readonly current: string;
}

const FILE_FLAGS = ['-f', '--filename', '--from-file', '--from-env-file', '--patch-file'];
const FILE_PROGRAMS = ['cat', 'rm', ...EDITORS];
const OUTPUTS = ['wide', 'yaml', 'json', 'name', 'jsonpath=', 'custom-columns='];

export function completeLine(line: string, known: KnownNames): readonly string[] {
  const [, operator, command = ''] = /(?:^|([|;&\n]))([^|;&\n]*)$/.exec(line) ?? [];
  const words = command.trimStart().split(/\s+/);
  const current = words.pop() ?? '';
  const programs = words.length === 0 ? ['kubectl', 'wherry', 'curl', 'sleep', 'echo', 'cat'] : [];
  const args = PROGRAM_NAMES.includes(words[0] ?? '') ? words.slice(1) : words;
  const followsPipe = operator === '|' && words.length === 0;
  const all = [...programs, ...(followsPipe ? Object.keys(filters) : candidates(args, current, known))];
  return [...new Set(all)].filter((word) => word.startsWith(current)).sort();
}

type CommandInfos = ReadonlyMap<string, ReturnType<typeof describeCommands>[number]>;

function candidates(words: readonly string[], current: string, known: KnownNames): readonly string[] {
  const infos: CommandInfos = new Map(describeCommands(commandTree(), '').map((info) => [info.path, info]));
  if (FILE_PROGRAMS.includes(words[0] ?? '') || /^>>?$/.test(words.at(-1) ?? '')) {
    return known.files;
  }
  if (words[0] === 'curl') {
    return known.names(words.at(-1) === '--from' ? 'pods' : 'services', 'default');
  }
  const { path, args, namespace, flag } = readWords(words[0] === 'help' ? words.slice(1) : words, infos);
  const { commands = [], flags = [], argumentKind } = infos.get(path) ?? {};
  const typed = { path, args, namespace, current };
  const [, joined] = /^(-[\w-]+)=/.exec(current) ?? [];
  if (flag !== undefined) {
    return flagValues(flag, typed, known);
  }
  if (joined !== undefined) {
    return flagValues(joined, typed, known).map((value) => `${joined}=${value}`);
  }
  if (current.startsWith('-')) {
    return flags;
  }
  if (commands.length === 0) {
    const takesObjects = argumentKind === 'type' || /^set |^why$/.test(path);
    return takesObjects ? objects(typed, known) : otherArguments(typed, known);
  }
  if (args.length > 0) {
    return [];
  }
  if (path !== '') {
    return commands;
  }
  const simulated = commands.filter((name) => !Object.hasOwn(unsimulatedCommands, name));
  return [...simulated, 'help', ...(known.commands ?? [])];
}

/** Reads the words before the one that is being typed. `flag` is set if that one is the value of a flag. */
function readWords(words: readonly string[], infos: CommandInfos) {
  const args: string[] = [];
  let path = '';
  let namespace = 'default';
  let flag: string | undefined;
  for (const word of words.flatMap(splitFlag)) {
    const { commands = [], valueFlags = [] } = infos.get(path) ?? {};
    if (flag !== undefined) {
      if (isNamespaceFlag(flag)) {
        namespace = word;
      }
      flag = undefined;
    } else if (valueFlags.includes(word) || isNamespaceFlag(word)) {
      flag = word;
    } else if (args.length === 0 && commands.includes(word)) {
      path = `${path} ${word}`.trim();
    } else if (!word.startsWith('-')) {
      args.push(word);
    }
  }
  return { path, args, namespace, flag };
}

/** Makes two words of `--flag=value`. */
const splitFlag = (word: string): readonly string[] => /^(-[\w-]+)=(.*)/.exec(word)?.slice(1) ?? [word];

const isNamespaceFlag = (flag: string): boolean => flag === '-n' || flag === '--namespace';

function flagValues(flag: string, { path }: Typed, known: KnownNames): readonly string[] {
  if (isNamespaceFlag(flag)) {
    return known.names('namespaces', '');
  }
  if (FILE_FLAGS.includes(flag)) {
    return known.files;
  }
  if (flag === '--dry-run') {
    return ['client', 'server', 'none'];
  }
  if (flag !== '-o' && flag !== '--output') {
    return [];
  }
  return /^(why|status|store)\b/.test(path) ? ['json'] : OUTPUTS;
}

/** Completes arguments of the form `type name…` or `type/name…`. */
function objects({ path, args: [first], namespace, current }: Typed, known: KnownNames): readonly string[] {
  const namesOf = (type: string): readonly string[] => {
    const found = resourceTable.find((entry) => typeNames(entry).includes(type));
    return found === undefined ? [] : known.names(found.resource, found.namespaced ? namespace : '');
  };
  const [type = '', name] = current.split('/');
  if (name !== undefined) {
    return namesOf(type).map((each) => `${type}/${each}`);
  }
  if (first !== undefined) {
    return namesOf(first);
  }
  return [...types(current), ...(path === 'why' ? namesOf('pods') : [])];
}

const typeNames = ({ resource, singular, shortNames }: (typeof resourceTable)[number]): readonly string[] => [
  resource,
  singular,
  ...shortNames,
];

/** A singular or a short name is offered only if its plural does not fit, so that `dep` has one completion. */
const types = (current: string): readonly string[] =>
  resourceTable.flatMap((entry) => typeNames(entry).find((name) => name.startsWith(current)) ?? []);

function otherArguments(typed: Typed, known: KnownNames): readonly string[] {
  const { path, args, namespace, current } = typed;
  if (['cordon', 'uncordon', 'drain'].includes(path)) {
    return known.names('nodes', '');
  }
  if (path === 'fault add') {
    return args.length === 0 ? allFaultNames : faultTargets(current, known);
  }
  if (args.length > 0) {
    return [];
  }
  if (['logs', 'exec', 'attach', 'top pod'].includes(path)) {
    return current.includes('/') ? objects(typed, known) : known.names('pods', namespace);
  }
  if (path === 'top node') {
    return known.names('nodes', '');
  }
  if (path === 'explain') {
    return types(current);
  }
  if (/^store (move-leader|member (remove|promote))$/.test(path)) {
    return known.daemons.filter((name) => name.startsWith('store-'));
  }
  return /^daemon (?!list)/.test(path) ? known.daemons : [];
}

function faultTargets(current: string, known: KnownNames): readonly string[] {
  const podsIn = (namespace: string) => known.names('pods', namespace).map((name) => `pods/${namespace}/${name}`);
  if (current.startsWith('pods/')) {
    return known.names('namespaces', '').flatMap(podsIn);
  }
  const kinds = known.daemons.map((name) => name.replace(/(-node)?-\d+$/, ''));
  const roles = kinds
    .filter((kind) => ['store', 'scheduler', 'controller-manager'].includes(kind))
    .flatMap((kind) => ['leader', 'follower', 'followers'].map((role) => `${kind}-${role}`));
  return [...known.daemons, ...kinds, ...roles, ...known.names('nodes', '')];
}
