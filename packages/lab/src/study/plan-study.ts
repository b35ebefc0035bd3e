// Decides what a study runs.
//
// The problem. A study is many runs over values and seeds, and can take an hour. A wrong value in the last run would
// waste all of them.
//
// The idea. The values of the parameters are multiplied into combinations first.
//
// The invariant. All of the plan is checked before the first run.

import { pick } from '@wherry/formats';
import type { Experiment } from '../experiments/experiment.ts';
import { type GivenValues, quoted } from '../experiments/parameters.ts';
import { amountsOf, parseAmount } from './amount.ts';
import { nextValues, pointsOf, SEARCH_SEEDS_MIN, SEARCH_VALUES_MAX } from './search.ts';
import { BadStudy, combinationsOf, type Range, rangeOf, type Setting, STUDY_RUNS_MAX } from './settings.ts';
import { keyOf } from './statistics.ts';
import type { StudyRun } from './study.ts';

const SEARCH_SEEDS = 5;

export interface StudyRequest {
  readonly settings: readonly Setting[];
  readonly firstSeed: number;
  readonly seedCount: number | undefined;
  readonly isSearch: boolean;
}

export interface StudyPlan {
  readonly settings: readonly Setting[];
  /** The parameters that have several values. A search goes along the first. */
  readonly varied: readonly string[];
  readonly range?: Range;
  readonly seeds: readonly number[];
  /** All combinations that are run. If there is a range, these are only the first round of the search. */
  readonly combinations: readonly GivenValues[];
}

/** @throws BadStudy */
export function planStudy({ settings, firstSeed, seedCount, isSearch }: StudyRequest): StudyPlan {
  const count = seedCount ?? (isSearch ? SEARCH_SEEDS : 1);
  if (isSearch && count < SEARCH_SEEDS_MIN) {
    throw new BadStudy(`--find claims nothing from one seed: give it --seeds ${SEARCH_SEEDS_MIN} or more`);
  }
  const searched = isSearch ? searchedSetting(settings) : undefined;
  const range = searched && rangeOf(searched);
  const lists = settings.filter((each) => each !== searched && each.values.length > 1);
  const varied = [...(searched ? [searched] : []), ...lists].map(({ name }) => name);
  const firstRound = settings.map((each) =>
    range !== undefined && each === searched ? { ...each, values: nextValues(range, []) } : each,
  );
  const combinations = combinationsOf(firstRound);

  const combinationsMax = range === undefined ? combinations.length : SEARCH_VALUES_MAX * combinationsOf(lists).length;
  if (combinationsMax * count > STUDY_RUNS_MAX) {
    const has = range === undefined ? 'has' : 'may need';
    throw new BadStudy(`This study ${has} ${combinationsMax * count} runs, and the limit is ${STUDY_RUNS_MAX}`);
  }
  const seeds = Array.from({ length: count }, (_, index) => firstSeed + index);
  return { settings, varied, ...(range && { range }), seeds, combinations };
}

/** The setting with a range, or else the first with a list. */
function searchedSetting(settings: readonly Setting[]): Setting {
  const [withRange, second] = settings.filter((each) => rangeOf(each) !== undefined);
  if (second !== undefined) {
    throw new BadStudy(`--find searches one range, so list the values of "${second.name}", as in ${second.name}=a,b`);
  }
  const range = withRange && rangeOf(withRange);
  if (range !== undefined && range.from.value >= range.to.value) {
    throw new BadStudy(`The range ${withRange?.values[0]} must go from a lower value to a higher one`);
  }
  const searched = withRange ?? settings.find(({ values }) => values.length > 1 && amountsOf(values) !== undefined);
  if (searched === undefined) {
    const typed = settings.map(({ name, values }) => quoted(`${name}=${values.join()}`));
    const problem =
      typed.length === 0
        ? ''
        : `, and got ${typed.join(', ')}. Join the ends with "..", and give both a unit of one kind`;
    throw new BadStudy(`--find needs a range of durations or of numbers, as in --set outage=1s..2m${problem}`);
  }
  return searched;
}

/**
 * Without `--find`, `a..b` is an ordinary value, unless the parameter's default shows that a range was meant.
 * @throws BadStudy
 */
export function rejectRanges(settings: readonly Setting[], withDefaults: () => Pick<Experiment, 'parameters'>): void {
  for (const setting of settings) {
    const { name, values } = setting;
    if (rangeOf(setting) !== undefined && parseAmount(withDefaults().parameters?.[name] ?? '') !== undefined) {
      throw new BadStudy(
        `The range ${name}=${values[0]} needs --find. To run some values, list them, as in ${name}=a,b,c`,
      );
    }
  }
}

/** The combinations of a search's next round; none when it is over, or if the study has no range. */
export function nextRound({ settings, varied, range }: StudyPlan, runs: readonly StudyRun[]): readonly GivenValues[] {
  const [parameter, ...others] = varied;
  if (range === undefined || parameter === undefined) {
    return [];
  }
  const names = settings.map(({ name }) => name);
  const byOthers = Map.groupBy(runs, ({ values }) => keyOf(values, others));
  return combinationsOf(settings).flatMap((combination) => {
    const points = pointsOf(byOthers.get(keyOf(combination, others)) ?? [], parameter, range.from.unit === 'm');
    return nextValues(range, points).map((value) => pick({ ...combination, [parameter]: value }, ...names));
  });
}

/** Sorts the runs by the values as they were listed, along a range in ascending order, and then by the seed. */
export function sortRuns({ settings, varied, range }: StudyPlan, runs: readonly StudyRun[]): readonly StudyRun[] {
  const [first, ...others] = varied;
  const order = range === undefined || first === undefined ? varied : [...others, first];
  const positionOf = (run: StudyRun, name: string): number => {
    const text = String(run.values[name]);
    const listed = settings.find((each) => each.name === name)?.values ?? [];
    return range !== undefined && name === first ? (parseAmount(text)?.value ?? 0) : listed.indexOf(text);
  };
  const placed = runs.map((run) => ({ run, positions: [...order.map((name) => positionOf(run, name)), run.seed] }));
  placed.sort((a, b) => a.positions.map((position, at) => position - (b.positions[at] ?? 0)).find(Boolean) ?? 0);
  return placed.map(({ run }) => run);
}
