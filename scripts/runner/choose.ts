import { parseArgs } from 'node:util';
import { RECORD_PATH } from './record.ts';
import { commandOf, type Group, isGate, outsideGate, type Queue, type Sets, type Suite, suitesOf } from './suite.ts';

export interface Run {
  readonly kind: 'run';
  readonly group: Group;
  readonly queues: readonly Queue[];
  /** Whether the user named the suites. */
  readonly isNamed: boolean;
  /** The suites that --without has taken out of the queues. */
  readonly without: readonly string[];
  /** Whether the record decides the order. */
  readonly isOldestFirst: boolean;
  /** Whether it runs only what has not passed since the candidate, and several suites at once. */
  readonly isForRelease: boolean;
  /** The time for the whole run. Infinity is no limit. */
  readonly minutes: number;
}

export type Choice = Run | { readonly kind: 'help' | 'refused'; readonly text: string };

const options = {
  system: { type: 'boolean' },
  full: { type: 'boolean' },
  long: { type: 'boolean' },
  release: { type: 'boolean' },
  serial: { type: 'boolean' },
  oldest: { type: 'boolean' },
  minutes: { type: 'string' },
  shard: { type: 'string' },
  without: { type: 'string', multiple: true },
  help: { type: 'boolean', short: 'h' },
} as const;

/** Parses the command line into the suites to run. */
export function choose(args: readonly string[], sets: Sets): Choice {
  const refused = (why: string): Choice => ({ kind: 'refused', text: `${why}\n\n${usage(sets)}` });
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true, strict: false });
  const unknown = Object.keys(values).find((flag) => !Object.hasOwn(options, flag));
  if (unknown !== undefined) {
    return refused(`There is no flag --${unknown}.`);
  }
  if (values.help) {
    return { kind: 'help', text: usage(sets) };
  }
  const [group = 'test', ...others] = (['system', 'full', 'long'] as const).filter((flag) => values[flag]);
  if (others.length > 0) {
    return refused('Give only one of --system, --full and --long.');
  }
  const isOldestFirst = values.oldest === true;
  if (isOldestFirst && isGate(group)) {
    return refused('The gate has no record, and so no --oldest.');
  }
  const isForRelease = values.release === true;
  if (isForRelease && (group !== 'full' || isOldestFirst)) {
    return refused('--release needs --full, and no --oldest.');
  }
  if (values.minutes !== undefined && !isOldestFirst && !isForRelease) {
    return refused('--minutes needs --oldest.');
  }
  const minutes = Number(String(values.minutes ?? Number.POSITIVE_INFINITY));
  if (!(minutes > 0)) {
    return refused('--minutes needs a number above 0.');
  }
  const [shard = 0, shards = 0] =
    /^(\d+)\/(\d+)$/
      .exec(String(values.shard ?? '1/1'))
      ?.slice(1)
      .map(Number) ?? [];
  if (!(shard >= 1 && shard <= shards)) {
    return refused('--shard needs a part and the number of parts, such as 2/6.');
  }
  const excluded = [values.without ?? []].flat().flatMap((list) => String(list).split(','));
  const missing = [...positionals, ...excluded].find((name) => !suitesOf(sets).some((suite) => suite.name === name));
  if (missing !== undefined) {
    return refused(`There is no suite ${JSON.stringify(missing)}.`);
  }

  const hasNames = positionals.length > 0;
  const isAmong = (suite: Suite, names: readonly string[]): boolean => names.includes(suite.name);
  const named = suitesOf(sets).filter((suite) => isAmong(suite, positionals));
  const isOwn = named.every((suite) => sets[group].flat().includes(suite));
  const candidates = (isOldestFirst || isForRelease) && group === 'full' ? [outsideGate(sets)] : sets[group];
  const own = candidates.map((queue) => queue.filter((suite) => !hasNames || named.includes(suite)));
  // Suites from outside the gate may fail beside others.
  const queues = !isOwn ? [named] : values.serial || !isGate(group) ? [own.flat()] : own;
  const without = queues
    .flat()
    .filter((suite) => isAmong(suite, excluded))
    .map(({ name }) => name);
  const kept = queues.map((queue) =>
    queue.filter(({ name }, index) => index % shards === shard - 1 && !without.includes(name)),
  );
  const filled = kept.filter((queue) => queue.length > 0);
  return { kind: 'run', group, queues: filled, isNamed: hasNames, without, isOldestFirst, isForRelease, minutes };
}

function usage(sets: Sets): string {
  const lines = (Object.keys(commandOf) as Group[]).map((group) => {
    const names = sets[group].flat().map(({ name }) => name);
    const flags = `${isGate(group) ? '[--serial]' : '[--oldest [--minutes N]]'} [--shard I/N] [--without suite,…] [suite…]`;
    return `${commandOf[group]} -- ${group === 'vm' ? '[part…]' : flags}\n  ${names.join(', ')}\n`;
  });
  return `${lines.join('')}
Without a name, all suites of the command run. Every command but the last takes the name of any suite.
A suite's name is its place below tests/, and tests/SUITES.md says what each one tests.
The first two run suites side by side, unless --serial is given, and with a fixed seed.
The others run one at a time, with a new seed. WHERRY_TEST_SEED=<number> sets the seed.
They write each suite's latest run to ${RECORD_PATH}. By that record, --oldest runs what failed first, then what
never ran, then what passed longest ago. With test:full it also chooses from the parts of test:vm.
npm run test:release -- [--minutes N] [suite…] runs the suites of test:full and test:vm that have not passed since
the release's candidate, several at once. After Ctrl-C, the same command goes on with the rest.
test:long is a part of test:full. --shard 2/6 runs every sixth suite, beginning with the second.
`;
}
