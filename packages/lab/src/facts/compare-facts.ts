import { type Facts, wasObserved } from './facts.ts';
import { WATCH_ENDED, WATCH_EXPIRED, WRITE_HUNG } from './names.ts';

/** One fact in several runs. */
export interface FactRow {
  /** An observed fact, or `step: …` or `expectation: …`, which is true if the step or expectation passed. */
  readonly fact: string;
  /** There is one value for each run. It is null if the run's record cannot tell, or the run did not reach the step. */
  readonly values: readonly (boolean | null)[];
}

/** These facts have a row in every comparison. Any other observation has one only if some run made it. */
const alwaysCompared = [WRITE_HUNG, WATCH_ENDED, WATCH_EXPIRED];

/** Observations first, then steps and expectations in their order. */
export function factRows(runs: readonly (Facts | undefined)[]): readonly FactRow[] {
  const known = runs.filter((facts) => facts !== undefined);
  const observed = new Set([...alwaysCompared, ...known.flatMap((facts) => facts.observed)].sort());
  const verdicts = (part: 'steps' | 'expectations', prefix: string): readonly FactRow[] =>
    [...new Set(known.flatMap((facts) => Object.keys(facts[part])))].map((what) => ({
      fact: `${prefix}: ${what}`,
      values: runs.map((facts) => facts?.[part][what] ?? null),
    }));
  return [
    ...[...observed].map((fact) => ({
      fact,
      values: runs.map((facts) => (facts && wasObserved(fact, facts)) ?? null),
    })),
    ...verdicts('steps', 'step'),
    ...verdicts('expectations', 'expectation'),
  ];
}

/** Whether the row is the verdict of a step or of an expectation, and not an observation. */
export const isVerdict = ({ fact }: Pick<FactRow, 'fact'>): boolean => /^(step|expectation): /.test(fact);

/** Wherry's runs of an experiment against those of the official programs. */
export interface Agreement {
  /** How many facts both sides have, with the same answer in all runs of a side. */
  readonly compared: number;
  readonly differences: readonly { readonly fact: string; readonly official: boolean }[];
  /** The facts that chance decides: the runs of one side do not agree on them. They do not count. */
  readonly unsteady: readonly string[];
}

export function agreement(official: readonly Facts[], own: readonly Facts[]): Agreement {
  // A run that ended earlier says nothing about a step.
  const answers = (values: FactRow['values']) => [...new Set(values.filter((value) => value !== null))];
  const rows = factRows([...official, ...own]).map(({ fact, values }) => ({
    fact,
    theirs: answers(values.slice(0, official.length)),
    ours: answers(values.slice(official.length)),
  }));
  const compared = rows.filter(({ theirs, ours }) => theirs.length === 1 && ours.length === 1);
  return {
    compared: compared.length,
    differences: compared
      .filter(({ theirs, ours }) => theirs[0] !== ours[0])
      .map(({ fact, theirs }) => ({ fact, official: theirs.includes(true) })),
    unsteady: rows.filter(({ theirs, ours }) => theirs.length > 1 || ours.length > 1).map(({ fact }) => fact),
  };
}
