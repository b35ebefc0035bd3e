import type { Experiment } from '@wherry/lab';

type Step = Experiment['steps'][number];

/** The name of the step in which a lesson shows its result. */
export const RESULT_STEP = 'result of the lesson';
/** The map has the first half of this to catch up, and time is then paused. */
export const RESULT_MS = 1_000;

/**
 * Adds a wait after the step that answers a lesson's question, so that no later step has begun when time is paused.
 * @param result a step's name, or a phase, which stands for its last step; by default the last step before the clean-up
 * @throws Error if the experiment has neither
 */
export function withResult(experiment: Experiment, result: string | undefined): Experiment {
  const { steps } = experiment;
  const cleanUpIndex = steps.findIndex(({ phase }) => phase === 'cleanup');
  const proper = cleanUpIndex === -1 ? steps : steps.slice(0, cleanUpIndex);
  const index = proper.findLastIndex(({ name, phase }) => result === undefined || name === result || phase === result);
  if (index === -1 && result !== undefined) {
    throw new Error(`The experiment "${experiment.name}" has no step with the name or the phase "${result}".`);
  }
  const rest: Step = { kind: 'wait', fromMs: RESULT_MS, toMs: RESULT_MS, name: RESULT_STEP };
  return { ...experiment, steps: steps.toSpliced(index + 1, 0, rest) };
}
