// What the page says while an experiment runs: the notes of its steps that are sentences, and never a step's syntax.
import { describeStep, type Experiment, type StepResult } from '@wherry/lab';

type Step = Experiment['steps'][number];

/** Other notes are remarks, which make sense only beside their step. */
const sentenceOf = ({ note, phase }: Pick<StepResult, 'note' | 'phase'>): string | undefined =>
  phase !== undefined || note?.endsWith('.') ? note : undefined;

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
