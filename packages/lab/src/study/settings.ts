// What `--set` says, and the combinations that follow from it.
import { type GivenValues, quoted } from '../experiments/parameters.ts';
import { type Amount, amountsOf, canonicalValue } from './amount.ts';

export const COMBINATIONS_MAX = 1_000;
export const STUDY_RUNS_MAX = 10_000;

/** A study cannot be made as it was asked for. The message says why. */
export class BadStudy extends Error {
  override readonly name = 'BadStudy';
}

/** What one `--set` flag gives. */
export interface Setting {
  readonly name: string;
  readonly values: readonly string[];
  /** The experiment uses it as an amount of CPU. */
  readonly isCpu?: boolean;
}

export interface Range {
  readonly from: Amount;
  readonly to: Amount;
  /** Both ends are plain whole numbers, so only whole numbers are tried. */
  readonly isWhole: boolean;
}

/**
 * @param flags each is `name=value` or `name=a,b,c`, where `\,` is a comma within a value
 * @throws BadStudy
 */
export function parseSettings(flags: readonly string[]): readonly Setting[] {
  const settings: Setting[] = [];
  for (const flag of flags) {
    const [, name, list] = /^([^=]+)=(.*)$/s.exec(flag) ?? [];
    if (name === undefined || list === undefined) {
      throw new BadStudy(`--set is ${quoted(flag)}, must be name=value, or name=a,b,c for a study`);
    }
    if (settings.some((each) => each.name === name)) {
      throw new BadStudy(`--set names ${quoted(name)} twice: list its values in one, separated by commas`);
    }
    const values = list.split(/(?<!\\),/).map((value) => value.replaceAll('\\,', ','));
    if (new Set(values.map(canonicalValue)).size < values.length) {
      throw new BadStudy(`--set has a value of ${quoted(name)} twice: --seeds repeats runs`);
    }
    settings.push({ name, values });
  }
  return settings;
}

/** Marks the settings whose `{{name}}` the file's text has as the value of a key or flag for CPU. */
export function withCpuMarks(settings: readonly Setting[], fileText: string): readonly Setting[] {
  const uses = fileText.matchAll(/cpu['"]? *[:=] *['"]?\{\{ *([\w-]+) *\}\}/gi);
  const names = [...uses].map(([, name]) => name);
  return settings.map((setting) => ({ ...setting, isCpu: names.includes(setting.name) }));
}

/** The argument of `--set` that gives exactly this value. */
export const settingText = (name: string, value: string): string => `${name}=${value.replaceAll(',', '\\,')}`;

/** The range of a setting such as `outage=1s..2m`; undefined for any other setting. */
export function rangeOf({ values, isCpu }: Setting): Range | undefined {
  // With a third dot, an end would be read as `.5s` or `5.`.
  const ends = values.length === 1 && !values[0]?.includes('...') ? (values[0]?.split('..') ?? []) : [];
  const [from, to] = (ends.length === 2 && amountsOf(ends, isCpu)) || [];
  if (from === undefined || to === undefined) {
    return undefined;
  }
  return { from, to, isWhole: from.unit === 'm' || (from.unit !== 's' && ends.every((end) => !end.includes('.'))) };
}

/**
 * The values of the first setting change slowest.
 * @throws BadStudy if there are too many
 */
export function combinationsOf(settings: readonly Setting[]): readonly GivenValues[] {
  const count = settings.reduce((product, { values }) => product * values.length, 1);
  if (count > COMBINATIONS_MAX) {
    throw new BadStudy(`--set gives ${count} combinations of values, and the limit is ${COMBINATIONS_MAX}`);
  }
  let combinations: readonly GivenValues[] = [{}];
  for (const { name, values } of settings) {
    combinations = combinations.flatMap((earlier) => values.map((value) => ({ ...earlier, [name]: value })));
  }
  return combinations;
}
