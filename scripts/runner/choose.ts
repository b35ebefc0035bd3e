import { parseArgs } from 'node:util';
import { commandOf, type Group, type Suite } from './suite.ts';

export type Choice =
  | {
      readonly kind: 'run';
      readonly group: Group;
      readonly suites: readonly Suite[];
      /** Whether the user named the suites. */
      readonly isNamed: boolean;
      readonly isSerial: boolean;
    }
  | { readonly kind: 'help' | 'refused'; readonly text: string };

const options = {
  system: { type: 'boolean' },
  long: { type: 'boolean' },
  serial: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

/** Parses the command line into the suites to run. */
export function choose(args: readonly string[], all: readonly Suite[]): Choice {
  const refused = (why: string): Choice => ({ kind: 'refused', text: `${why}\n\n${usage(all)}` });
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true, strict: false });
  const unknown = Object.keys(values).find((flag) => !Object.hasOwn(options, flag));
  if (unknown !== undefined) return refused(`There is no flag --${unknown}.`);
  if (values.help) return { kind: 'help', text: usage(all) };
  if (values.system && values.long) return refused('Give --system or --long, not both.');
  const group = values.system ? 'system' : values.long ? 'long' : 'test';
  for (const name of positionals) {
    const suite = all.find((each) => each.name === name);
    if (suite === undefined) return refused(`There is no suite ${JSON.stringify(name)}.`);
    if (suite.group !== group) return refused(`Run the suite ${name} with: ${commandOf[suite.group]} -- ${name}`);
  }
  const isNamed = positionals.length > 0;
  const suites = all.filter((suite) => (isNamed ? positionals.includes(suite.name) : suite.group === group));
  return { kind: 'run', group, suites, isNamed, isSerial: values.serial === true };
}

export const namesIn = (group: string, all: readonly Suite[]): string =>
  all.flatMap((suite) => (suite.group === group ? [suite.name] : [])).join(', ');

function usage(all: readonly Suite[]): string {
  const lines = Object.entries(commandOf).map(
    ([group, command]) => `${command} -- [--serial] [suite…]\n  ${namesIn(group, all)}\n`,
  );
  return `${lines.join('')}\nWithout a name all suites of the command run, side by side; with --serial one at a time.\n`;
}
