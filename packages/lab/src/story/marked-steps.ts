// What an experiment says about its own steps, with `phase` and `note`.
import type { StepResult } from '../run/result.ts';
import type { Period, Statement, StoryRecord } from './statement.ts';

/** Whether the step only waits for something, so that its moment is its end. */
export const onlyWaits = ({ what }: StepResult): boolean =>
  /^(until|for|wherry wait|wherry rollout status) /.test(what);

/** The run without its set-up and its clean-up. */
export function mainPeriod({ steps, startedMs, endedMs }: StoryRecord): Period {
  const lastOfSetup = steps.findLastIndex(({ phase }) => phase === 'setup');
  // In a lesson, the student's time to think lies between the set-up and the next step.
  const fromMs = lastOfSetup === -1 ? startedMs : (steps[lastOfSetup + 1]?.startedMs ?? endedMs);
  const lastMs = steps.find(({ phase }) => phase === 'cleanup')?.startedMs ?? endedMs;
  return { fromMs, toMs: lastMs + 1 };
}

const passed = ({ steps }: StoryRecord): readonly StepResult[] =>
  steps.filter(({ problem, ignoredProblem }) => (problem ?? ignoredProblem) === undefined);

/** How things stood before the fault. Empty if the experiment does not say. */
export const setupNotes = (run: StoryRecord): string =>
  passed(run)
    .flatMap(({ phase, note }) => (phase === 'setup' ? (note ?? []) : []))
    .join(' ');

/** The steps that have a phase of the story, and passed. */
export function stepStatements(run: StoryRecord): readonly Statement[] {
  return passed(run).flatMap((step) => {
    const { phase, what, note = what, startedMs, endedMs } = step;
    if (phase === undefined || phase === 'setup' || phase === 'cleanup') return [];
    return [{ phase, atMs: onlyWaits(step) ? endedMs : startedMs, lane: 'lab', text: note }];
  });
}
