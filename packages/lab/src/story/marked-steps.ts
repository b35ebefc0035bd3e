// What an experiment says about its own steps, with `phase` and `note`.
import type { StepResult } from '../run/result.ts';
import { isWithin, type Period, roughly, type Statement, type StoryRecord } from './statement.ts';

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

/** When the user's last step was over. */
export const lastStepEndMs = ({ steps, endedMs }: StoryRecord): number =>
  steps.findLast(({ isUnhitFault }) => !isUnhitFault)?.endedMs ?? endedMs;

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

/** The commands of an episode that have a phase of the story, and failed. Their notes tell what did not happen. */
export function failedCommandStatements({ steps }: StoryRecord, period: Period): readonly Statement[] {
  return steps.flatMap((step): readonly Statement[] => {
    const { phase, what, problem, ignoredProblem, startedMs, endedMs } = step;
    const isTold = phase !== undefined && phase !== 'setup' && phase !== 'cleanup' && isWithin(period, startedMs);
    if (!isTold || !what.startsWith('wherry ') || (problem ?? ignoredProblem) === undefined) {
      return [];
    }
    const command = what.replace(/ -.*/s, '');
    return [
      { phase, atMs: startedMs, lane: 'lab', text: `The command “${command}” begins.` },
      {
        phase: 'impact',
        atMs: endedMs,
        lane: 'lab',
        text: `The command “${command}” has failed after ${roughly(endedMs - startedMs)}.`,
      },
    ];
  });
}

/**
 * The steps of an episode that have a phase of the story, and passed.
 * @param isFirst whether it is the run's first episode
 */
export function stepStatements(run: StoryRecord, period: Period, isFirst: boolean): readonly MarkedStatement[] {
  return passed(run).flatMap((step) => {
    const { phase, what, note, startedMs, endedMs } = step;
    // A fault begins or ends in the millisecond in which the step before it has seen something. That step comes first.
    const doneMs = onlyWaits(step) ? endedMs : startedMs;
    const isInPeriod = (isFirst ? doneMs >= period.fromMs : doneMs > period.fromMs) && doneMs <= period.toMs;
    if (phase === undefined || phase === 'setup' || phase === 'cleanup' || !isInPeriod) {
      return [];
    }

    const told = { phase, lane: 'lab', text: note ?? what };
    const duration = /^for (\S+): /.exec(what)?.[1];
    if (duration !== undefined) {
      // What a step asserts is already true at its start.
      const text = note === undefined ? what : `${note.trimEnd().replace(/\.?$/, '.')} This holds for ${duration}.`;
      return [{ statement: { ...told, text, atMs: Math.max(period.fromMs, startedMs) }, untilMs: endedMs }];
    }
    // A condition that is older than the fault has survived it, and that is known only when its step has looked.
    const { momentMs = doneMs } = step;
    const atMs = momentMs < period.fromMs ? doneMs : momentMs;
    return [{ statement: { ...told, atMs }, untilMs: atMs }];
  });
}
