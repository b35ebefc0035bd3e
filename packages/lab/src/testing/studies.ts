import type { ParameterValues } from '../experiments/parameters.ts';
import type { Study, StudyRun } from '../study/study.ts';

/** A run that passed, and that measured `exit` in seconds. */
export function studyRun(values: ParameterValues, exit: number | null, more: Partial<StudyRun> = {}): StudyRun {
  return { values, seed: 1, verdict: 'passed', measured: [exit], facts: [], command: 'wherry lab run a', ...more };
}

/** A study that varies every parameter of its first run. */
export function studyOf(runs: readonly StudyRun[], more: Partial<Study> = {}): Study {
  const parameters = Object.keys(runs[0]?.values ?? {});
  return {
    experiment: 'a',
    title: 'A question',
    command: 'wherry lab run a --seeds 2',
    mode: 'Wherry, simulated',
    simulated: true,
    file: 'title: A question',
    manifests: [],
    parameters,
    varied: parameters,
    seeds: [1, 2],
    measurements: [{ name: 'exit', unit: 's' }],
    runs,
    isComplete: true,
    ...more,
  };
}
