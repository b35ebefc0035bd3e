import type { Facts } from './facts.ts';
import { WATCH_ENDED, WATCH_EXPIRED, WRITE_HUNG } from './names.ts';

/** One fact in several runs. */
export interface FactRow {
  /** As observed, or `step: …` and `expectation: …`, which are true if they passed. */
  readonly fact: string;
  /** One for each run: null where it has no facts, or did not reach the step. */
  readonly values: readonly (boolean | null)[];
}

/** These have a row in every comparison. Any other observation has one only if some run made it. */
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
    ...[...observed].map((fact) => ({ fact, values: runs.map((facts) => facts?.observed.includes(fact) ?? null) })),
    ...verdicts('steps', 'step'),
    ...verdicts('expectations', 'expectation'),
  ];
}

/** Whether it is the verdict of a step or of an expectation, and not an observation. */
export const isVerdict = ({ fact }: Pick<FactRow, 'fact'>): boolean => /^(step|expectation): /.test(fact);

/** A run against the runs of the official programs. */
export interface Agreement {
  /** How many facts the official runs agree on, and this run has too. */
  readonly compared: number;
  readonly differences: readonly { readonly fact: string; readonly official: boolean }[];
  /** The facts on which the official runs do not agree. They do not count. */
  readonly unsteady: readonly string[];
}

/** @param official at least one run */
export function agreement(official: readonly Facts[], own: Facts): Agreement {
  const rows = factRows([own, ...official]).map(({ fact, values: [value = null, ...others] }) => ({
    fact,
    value,
    // An official run that ended earlier says nothing about a step.
    answers: [...new Set(others.filter((other) => other !== null))],
  }));
  const compared = rows.filter(({ value, answers }) => value !== null && answers.length === 1);
  return {
    compared: compared.length,
    differences: compared
      .filter(({ value, answers }) => value !== answers[0])
      .map(({ fact, value }) => ({ fact, official: !value })),
    unsteady: rows.filter(({ answers }) => answers.length > 1).map(({ fact }) => fact),
  };
}
