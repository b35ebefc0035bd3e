import { allSteps, type Experiment } from '@wherry/lab';

type Step = Experiment['steps'][number];

/** The name of the step in which a lesson shows its result. */
export const RESULT_STEP = 'result of the lesson';
/**
 * Before the lesson shows its result, the map's watches get this long to catch up. The daemons are then checked, and
 * time is paused.
 */
export const CATCH_UP_MS = 500;
/** What a student's commands can use of the pause, before the next step begins. */
const RESULT_MS = 500;

/**
 * Adds a wait after the step that answers a lesson's question, so that no later step has begun when time is paused.
 * @param result a step's name, or a phase, which stands for its last step; by default the last step before the clean-up
 * @throws Error if the experiment has neither
 */
export function withResult(experiment: Experiment, result: string | undefined): Experiment {
  const { steps } = experiment;
  const cleanUpIndex = steps.findIndex(({ phase }) => phase === 'cleanup');
  const proper = cleanUpIndex === -1 ? steps : steps.slice(0, cleanUpIndex);
  const rest: Step = { kind: 'wait', fromMs: RESULT_MS, toMs: RESULT_MS, name: RESULT_STEP };
  if (result === undefined) {
    return { ...experiment, steps: steps.toSpliced(proper.length, 0, rest) };
  }
  const answer = allSteps(proper).findLast(({ name, phase }) => name === result || phase === result);
  if (answer === undefined) {
    throw new Error(`The experiment "${experiment.name}" has no step with the name or the phase "${result}".`);
  }
  const withRest = (step: Step): readonly Step[] => {
    if (step === answer) {
      return [step, rest];
    }
    return [
      step.kind === 'parallel' ? { ...step, branches: step.branches.map((each) => each.flatMap(withRest)) } : step,
    ];
  };
  return { ...experiment, steps: steps.flatMap(withRest) };
}
