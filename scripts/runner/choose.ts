import { parseArgs } from 'node:util';
import { commandOf, type Group, isGate, type Queue, type Sets, type Suite, suitesOf } from './suite.ts';

export interface Run {
  readonly kind: 'run';
  readonly group: Group;
  readonly queues: readonly Queue[];
  /** Whether the user named the suites. */
  readonly isNamed: boolean;
  /** The suites that --without has taken out of the queues. */
  readonly without: readonly string[];
}

export type Choice = Run | { readonly kind: 'help' | 'refused'; readonly text: string };

const options = {
  system: { type: 'boolean' },
  full: { type: 'boolean' },
  long: { type: 'boolean' },
  release: { type: 'boolean' },
  serial: { type: 'boolean' },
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
  const [group = 'test', ...others] = (['system', 'full', 'long', 'release'] as const).filter((flag) => values[flag]);
  if (others.length > 0) {
    return refused('Give only one of --system, --full, --long and --release.');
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
  const own = sets[group].map((queue) => queue.filter((suite) => !hasNames || named.includes(suite)));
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
  return { kind: 'run', group, queues: filled, isNamed: hasNames, without };
}

function usage(sets: Sets): string {
  const lines = (Object.keys(commandOf) as Group[]).map((group) => {
    const names = sets[group].flat().map(({ name }) => name);
    const flags = `${isGate(group) ? '[--serial] ' : ''}[--shard I/N] [--without suite,…] [suite…]`;
    return `${commandOf[group]} -- ${flags}\n  ${names.join(', ')}\n`;
  });
  return `${lines.join('')}
Without a name, all suites of the command run. Every command takes the name of any suite.
A suite's name is its place below tests/, and tests/SUITES.md says what each one tests.
The first two run suites side by side, unless --serial is given, and with a fixed seed.
test:full and test:long run one at a time, with a new seed. WHERRY_TEST_SEED=<number> sets the seed.
test:release runs those of its suites that have not passed on this commit, several at once and with the fixed seed.
test:long is a part of test:full. --shard 2/6 runs every sixth suite, beginning with the second.
`;
}
