// What the page says while an experiment runs: the notes of its steps that are sentences, and no step's syntax
// unless a lesson has no such note.
import { allSteps, describeStep, type Experiment, type StepResult } from '@wherry/lab';

type Step = Experiment['steps'][number];

/** Other notes are remarks, which make sense only beside their step. */
const sentenceOf = ({ note, phase }: Pick<StepResult, 'note' | 'phase'>): string | undefined =>
  phase !== undefined || note?.endsWith('.') ? note : undefined;

/**
 * Gives the steps of an experiment that would tell nothing their descriptions as notes.
 * In any experiment, a fault that has no note is told to end as it is told to begin.
 */
export function withNarration(experiment: Experiment): Experiment {
  const all = allSteps(experiment.steps);
  const hasNotes = all.some((step) => sentenceOf(step) !== undefined);
  const untold = all.filter((step) => step.kind === 'fault' && sentenceOf(step) === undefined);
  const narrated = (step: Step): Step => {
    if (step.kind === 'parallel') {
      return { ...step, branches: step.branches.map((branch) => branch.map(narrated)) };
    }
    const fault = step.kind === 'stop' ? untold.find(({ name }) => name === step.step) : undefined;
    if (fault !== undefined && sentenceOf(step) === undefined) {
      return { ...step, note: `The fault ends: ${describeStep(fault)}.` };
    }
    if (hasNotes || step.kind === 'fault') {
      return step;
    }
    const what = describeStep(step);
    return { ...step, note: step.kind === 'until' ? `Now ${what.slice('until '.length)}.` : `Step: ${what}.` };
  };
  return { ...experiment, steps: experiment.steps.map(narrated) };
}

/** What a step waits through or asserts is true from its start, and over at its end. */
export function sentenceBefore(step: Step): string | undefined {
  const sentence = sentenceOf(step);
  if (step.kind === 'fault' && sentence === undefined) {
    return `The fault begins: ${describeStep(step)}.`;
  }
  return step.kind === 'wait' || step.kind === 'assert' ? sentence : undefined;
}

export function sentenceAfter(step: StepResult): string | undefined {
  return /^(wait |for |check: )/.test(step.what) ? undefined : sentenceOf(step);
}
