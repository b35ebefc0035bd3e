// The first sentences of a study's result: what broke, what differs between its runs, and what followed.
import { describeValue, describeValues, quoted } from '../experiments/parameters.ts';
import { sourceOf } from '../facts/names.ts';
import { counted, enumerated } from '../story/statement.ts';
import { factShare, factsIn, type Group, groupsOf } from './statistics.ts';
import type { Study, StudyRun } from './study.ts';

const NAMED_MAX = 3;
const VALUES_NAMED_MAX = 6;

export function openingOf(study: Study): readonly string[] {
  return [...faultSentences(study), sidesSentence(study), ...factSentences(study)];
}

/** Returns no sentence if the runs had no fault, or if their faults are not known. */
export function faultSentences({ runs, varied }: Pick<Study, 'runs' | 'varied'>): readonly string[] {
  const groups = groupsOf(runs, varied).filter((group) => faultsOf(group.runs).length > 0);
  const alike = [...Map.groupBy(groups, (group) => describeFaults(faultsOf(group.runs)))];
  const isCommon = alike.length === 1 && groups.length === groupsOf(runs, varied).length;
  const sentences = alike.map(([faults, same]) =>
    isCommon ? `The runs had ${faults}.` : `With ${namesOf(same)}, the runs had ${faults}.`,
  );
  const more = sentences.length - NAMED_MAX;
  return more > 1 ? [...sentences.slice(0, NAMED_MAX), 'The other values change the faults too.'] : sentences;
}

const faultsOf = (runs: readonly StudyRun[]): readonly string[] => [
  ...new Set(runs.flatMap(({ faults = [] }) => faults)),
];

function describeFaults(faults: readonly string[]): string {
  const more = faults.length > NAMED_MAX ? [`${faults.length - NAMED_MAX} more`] : [];
  const names = [...faults.slice(0, NAMED_MAX).map(quoted), ...more];
  return `the ${faults.length === 1 ? 'fault' : 'faults'} ${enumerated(names)}`;
}

function sidesSentence({ runs, varied, seeds }: Study): string {
  const passed = runs.filter(({ verdict }) => verdict === 'passed').length;
  const verdicts = `${passed} of ${counted(runs.length, 'run')} passed.`;
  if (varied.length === 0) {
    return seeds.length === 1 ? verdicts : `The runs differ only in their seeds. ${verdicts}`;
  }
  const differences = varied.map((name) => {
    const values = groupsOf(runs, [name]).map((group) => describeValue(group.values[name] ?? ''));
    return `${name} (${values.length > VALUES_NAMED_MAX ? counted(values.length, 'value') : values.join(', ')})`;
  });
  const chance =
    seeds.length === 1 ? ' With one seed, a difference may be chance: --seeds 5 shows how much runs vary.' : '';
  return `The runs differ in ${enumerated(differences)}. ${verdicts}${chance}`;
}

function factSentences({ runs, varied }: Study): readonly string[] {
  // The exits of daemons come first, because they are graver than the other facts.
  const facts = factsIn(runs).toSorted((a, b) => Number(sourceOf(b) === 'exits') - Number(sourceOf(a) === 'exits'));
  const { always = [], sometimes = [] } = Object.groupBy(facts, (fact) => {
    const { count, of } = factShare(runs, fact);
    return count === of ? 'always' : 'sometimes';
  });
  const changing = sometimes.map((fact) => {
    const { count, of } = factShare(runs, fact);
    const showing = groupsOf(runs, varied).filter((group) => factShare(group.runs, fact).count > 0);
    const where = varied.length === 0 ? '' : `, with ${namesOf(showing)}`;
    return `${quoted(fact)} was seen in ${count} of ${of} runs${where}.`;
  });
  const lacking = runs.filter(({ incomplete }) => incomplete !== undefined).length;
  const which = lacking === 0 ? 'every run' : 'every run that can tell';
  return [
    ...(always.length === 0 ? [] : [`In ${which}, ${enumerated(always)}.`]),
    ...changing,
    ...(lacking === 0 ? [] : [`Some facts are not known of ${counted(lacking, 'run')}, whose record is incomplete.`]),
  ];
}

export function namesOf(groups: readonly Group[]): string {
  const names = groups.slice(0, NAMED_MAX).map(({ values }) => describeValues(values));
  const more = groups.length - names.length;
  return enumerated(more === 0 ? names : [...names, counted(more, 'other combination')]);
}
