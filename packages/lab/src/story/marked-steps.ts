// What an experiment says about its own steps, with `phase` and `note`.
import type { StepResult } from '../run/result.ts';
import type { Period, Statement, StoryRecord } from './statement.ts';

/** Whether the step only waits for something, and does nothing itself. */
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

/** A statement about a step, with the end of what it describes. */
export interface MarkedStatement {
  readonly statement: Statement;
  readonly untilMs: number;
}

/** The steps that have a phase of the story, and passed. */
export function stepStatements(run: StoryRecord): readonly MarkedStatement[] {
  return passed(run).flatMap((step) => {
    const { phase, what, note, startedMs, endedMs, momentMs } = step;
    if (phase === undefined || phase === 'setup' || phase === 'cleanup') return [];
    const told = { phase, lane: 'lab', text: note ?? what };
    const duration = /^for (\S+): /.exec(what)?.[1];
    if (duration !== undefined) {
      // What a step asserts is already true at its start.
      const text = note === undefined ? what : `${note.replace(/\.?\s*$/, '.')} This holds for ${duration}.`;
      return [{ statement: { ...told, text, atMs: startedMs }, untilMs: endedMs }];
    }
    const atMs = momentMs ?? (onlyWaits(step) ? endedMs : startedMs);
    return [{ statement: { ...told, atMs }, untilMs: atMs }];
  });
}
