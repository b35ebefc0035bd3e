import { factRows, figureOf, isAsExpected, type RunResult } from '@wherry/lab';

/** Why a run did not pass, or has left its cluster broken; empty otherwise. */
export function problemsOf({
  steps,
  expectations,
  invariants,
  endsBroken,
}: Pick<RunResult, 'steps' | 'expectations' | 'invariants' | 'endsBroken'>): readonly string[] {
  return [
    ...(endsBroken ? ['the API takes no write at the end'] : []),
    ...steps.flatMap(({ what, problem }) => (problem === undefined ? [] : `${what}: ${problem}`)),
    ...expectations.flatMap((each) => (each.held ? [] : `${each.name}: ${figureOf(each).text} (${each.wanted})`)),
    ...invariants.filter((each) => !isAsExpected(each)).map(({ id, problems }) => `${id}: ${problems.join('; ')}`),
  ];
}

/** The facts that two runs both have, with different answers. */
export function changedFacts(first: Pick<RunResult, 'facts'>, second: Pick<RunResult, 'facts'>): readonly string[] {
  const rows = factRows([first.facts, second.facts]);
  return rows.filter(({ values }) => values.includes(true) && values.includes(false)).map(({ fact }) => fact);
}
