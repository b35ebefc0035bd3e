// The answer of `--find` in words. It says what the runs showed, and nothing about values that were not tried.
import { describeValues } from '../experiments/parameters.ts';
import { type Finding, findingOf, type Point, pointsOf, SEARCH_SEEDS_MIN } from './search.ts';
import { describeSought } from './sought.ts';
import { groupsOf } from './statistics.ts';
import type { Study } from './study.ts';

/** One paragraph for each combination of the other parameters; none if the study is no search. */
export function answersOf({ sought, varied, runs, isComplete }: Study): readonly string[] {
  const [parameter, ...others] = varied;
  if (sought === undefined || parameter === undefined) {
    return [];
  }
  const answers = groupsOf(runs, others).map((group) => {
    const condition = others.length === 0 ? '' : `With ${describeValues(group.values)}: `;
    return condition + answerText(describeSought(sought), parameter, findingOf(pointsOf(group.runs, parameter)));
  });
  return isComplete ? answers : ['The search did not finish, so this is only what it saw until then.', ...answers];
}

export function answerText(subject: string, parameter: string, finding: Finding): string {
  const { low, between, high, unknown } = finding;
  const points = [...low, ...between, ...high];
  const [first] = points;
  const last = points.at(-1);
  const texts = unknown.map(({ text }) => text).join(', ');
  const leftOut =
    unknown.length === 0
      ? []
      : [`Nothing can be said of ${parameter}=${texts}, where fewer than ${SEARCH_SEEDS_MIN} runs got far enough.`];
  if (first === undefined || last === undefined) {
    return leftOut.join('');
  }

  const span = first === last ? `${parameter}=${first.text}` : `${parameter} from ${first.text} to ${last.text}`;
  if (low.length === points.length) {
    const seen = finding.isFalling ? 'always seen' : 'never seen';
    const sentence = `There is no point in this range at which ${subject} begins: it was ${seen} with ${span} (${countOf(low)}).`;
    return [sentence, ...leftOut].join('\n');
  }
  return [headline(subject, parameter, finding), ...partLines(finding), ...leftOut].join('\n');
}

function headline(subject: string, parameter: string, { low, high, isFalling, disorder }: Finding): string {
  if (disorder !== undefined) {
    const [lower, higher] = disorder;
    return `The answers are not in order, so there is no single point at which ${subject} begins: it was seen in ${countOf([lower])} with ${parameter}=${lower.text}, but in ${countOf([higher])} with ${higher.text}.`;
  }
  const from = low.at(-1);
  const to = high[0];
  if (from !== undefined && to !== undefined) {
    return `As ${parameter} grows, ${subject} ${isFalling ? 'ends' : 'begins'} between ${from.text} and ${to.text}.`;
  }
  const lacksNever = isFalling ? to === undefined : from === undefined;
  return lacksNever
    ? `There is no point in this range at which ${subject} begins: some runs showed it with every ${parameter} that was tried.`
    : `There is no point in this range from which ${subject} is always seen: some runs lacked it with every ${parameter} that was tried.`;
}

function partLines({ low, between, high, isFalling }: Finding): readonly string[] {
  const lines = between.map((point) => `  at ${point.text}: ${countOf([point])}`);
  const from = low.at(-1);
  if (from !== undefined) {
    lines.unshift(`  ${isFalling ? 'always' : 'never'} up to ${from.text}: ${countOf(low)}`);
  }
  const [to] = high;
  if (to !== undefined) {
    lines.push(`  ${isFalling ? 'never' : 'always'} from ${to.text}: ${countOf(high)}`);
  }
  return lines;
}

function countOf(points: readonly Point[]): string {
  const sum = (key: 'count' | 'of') => points.reduce((total, point) => total + point[key], 0);
  return `${sum('count')} of ${sum('of')} runs`;
}
