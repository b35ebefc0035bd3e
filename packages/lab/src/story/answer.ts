// The first screen of a run's result, at a terminal, in the playground, in the report and in the JSON.
//
// It is one value, so that the views only draw it: sentences on what broke and what followed, the figures in the order of
// time, and then the largest wait and what is not known.
import { gapLines } from '../record/gaps.ts';
import { hasValue } from '../run/evaluate.ts';
import { type Figure, figureOf, inOrderOfTime } from '../run/figure.ts';
import type { RunResult, StepResult } from '../run/result.ts';
import { largestWaitOf } from './largest-wait.ts';
import { mainPeriod } from './marked-steps.ts';
import { counted, enumerated, isWithin, roughly } from './statement.ts';
import type { Story } from './story.ts';
import { whatBroke } from './what-broke.ts';

const EFFECTS_MAX = 6;
const REASON_CHARACTERS_MAX = 200;

export interface Answer {
  /** The experiment's own sentences. They describe only a run that has passed. */
  readonly summary: readonly string[];
  readonly broke: readonly string[];
  /** Why the run did not pass. */
  readonly failed: readonly string[];
  /** The gravest consequence comes first. */
  readonly followed: readonly string[];
  readonly figures: readonly Figure[];
  /** The zero of the story's times and of the figures' periods: the first fault, or else the run's start. */
  readonly originMs: number;
  readonly largestWait: readonly string[];
  readonly notKnown: readonly string[];
}

export function answerOf(run: RunResult, story: Story): Answer {
  const figures = run.expectations.filter(hasValue).map(figureOf);
  const effects = effectsOf(run, story);
  const more = effects.length - EFFECTS_MAX;
  return {
    summary: run.held && run.summary !== undefined ? [run.summary] : [],
    broke: whatBroke(run),
    failed: failureOf(run),
    followed: [
      ...effects.slice(0, EFFECTS_MAX),
      ...(more > 0 ? [`The story has ${counted(more, 'more effect')}.`] : []),
    ],
    figures: inOrderOfTime(figures, ({ period }) => period),
    originMs: story.episodes[0]?.fromMs ?? run.startedMs,
    largestWait: [largestWaitOf(run)].filter((line) => line !== undefined),
    notKnown: [...gapLines(run.gaps ?? []), ...checksNotMade(run)],
  };
}

export const FIGURES_HEADING = 'Measured, in the order of time';
export const verdictMarks: Readonly<Record<Figure['verdict'], string>> = { held: '✓', missed: '✗', measured: '•' };

/** The answer as text. Each paragraph is a list of lines, and a figure's line is indented. */
export function answerParagraphs(answer: Answer): readonly (readonly string[])[] {
  const { summary, broke, failed, followed, figures, originMs, largestWait, notKnown } = answer;
  const lines = figures.map((figure) => {
    const { name, text, verdict } = figure;
    return `  ${verdictMarks[verdict]} ${name}: ${text}${circumstancesOf(figure, originMs)}`;
  });
  return [
    summary,
    [...broke, ...followed],
    failed,
    lines.length === 0 ? [] : [`${FIGURES_HEADING}:`, ...lines],
    [...largestWait, ...notKnown],
  ].filter(({ length }) => length > 0);
}

/** What stands behind a figure's value: its period, unless that is the value itself, and a bound that it has missed. */
export function circumstancesOf({ period, value, bound, verdict }: Figure, originMs: number): string {
  const { from, fromMs, toMs } = period ?? {};
  const details: string[] = [];
  if (fromMs !== undefined && toMs !== undefined) {
    const [start, end] = [roughly(fromMs - originMs), roughly(toMs - originMs)];
    if (from === undefined) {
      details.push(`at ${end}`);
    } else if (value === null || end !== roughly(1000 * value) || start !== '0s') {
      details.push(`from ${start} to ${end}`);
    }
  }
  if (verdict === 'missed') {
    details.push(`should be ${bound}`);
  }
  return details.length === 0 ? '' : ` (${details.join('; ')})`;
}

function failureOf(run: RunResult): readonly string[] {
  const { held, steps, invariants, expectations, bugs = [], mitigations = [] } = run;
  if (held) {
    return [];
  }
  const violated = invariants.filter(
    ({ problems, isViolationExpected }) => problems.length > 0 && !isViolationExpected,
  );
  const spared = invariants.filter(({ problems, isViolationExpected }) => problems.length === 0 && isViolationExpected);
  // A `parallel` step fails with its branch, and after it.
  const failed = steps.filter(({ problem }) => problem !== undefined);
  const [first] = failed;
  // After a failed step, a value that never came is not worth reporting.
  const missed = expectations
    .map(figureOf)
    .filter(({ verdict, value }) => verdict === 'missed' && (first === undefined || value !== null));
  const switchedOn = [...bugs.map((name) => `the bug ${name}`), ...mitigations.map((name) => `the mitigation ${name}`)];
  const sentences = [
    `The run did not pass${switchedOn.length === 0 ? '' : `, with ${enumerated(switchedOn)}`}`,
    ...violated.slice(0, 1).map(({ what, problems }) => `It is not true that ${what}: ${inOneLine(problems[0])}`),
    ...failed.filter((step) => step === first || step.isUnhitFault).map(describeFailedStep),
    ...missed.map(({ name, text, bound }) => `“${name}” was ${text}, and should be ${bound}`),
    ...spared.map(({ what }) => `The experiment expects a violation of “${what}”, and there was none`),
  ];
  return sentences.map((text) => (/[.…]$/.test(text) ? text : `${text}.`));
}

/** The description has only the error from a command's output, and only the first of the pods that were not ready. */
function describeFailedStep({ what, problem = '', output = '', obstacles: [obstacle] = [] }: StepResult): string {
  const [error] = (what.startsWith('wherry ') && /^error: .*/im.exec(output)) || [];
  const own =
    obstacle === undefined ? problem : problem.slice(0, problem.lastIndexOf(`\n${obstacle.workload}: ${obstacle.why}`));
  const reasons = [error ?? own, ...(obstacle === undefined ? [] : [`${obstacle.workload}: ${obstacle.why}`])];
  return `The step “${inOneLine(what)}” failed: ${reasons.map(inOneLine).join('; ')}`;
}

function inOneLine(text = ''): string {
  const line = text.trim().replace(/\s*\n\s*/g, '; ');
  return line.length <= REASON_CHARACTERS_MAX ? line : `${line.slice(0, REASON_CHARACTERS_MAX)}…`;
}

/** The user's objects come first, then the experiment's own notes and the control plane, and last what was not harmed. */
function effectsOf(run: RunResult, { episodes }: Story): readonly string[] {
  const { effects, exits, endsBroken } = run;
  const { harms = [], spared = [] } = Object.groupBy(effects, ({ kind }) => (kind === 'none' ? 'spared' : 'harms'));
  const felt = episodes
    .flatMap(({ statements }) => statements)
    .filter((each) => each.phase === 'impact' && !each.isOverall);
  const main = mainPeriod(run);
  const exited = [...new Set(exits.filter(({ atMs }) => isWithin(main, atMs)).map(({ daemon }) => daemon))];
  const restarted = exits.filter(({ atMs, restartedBy }) => isWithin(main, atMs) && restartedBy !== undefined);
  const restarts = [...Map.groupBy(restarted, ({ restartedBy }) => restartedBy)].map(
    ([restarter, own]) => `; ${restarter} restarted ${enumerated([...new Set(own.map(({ daemon }) => daemon))])}`,
  );
  const sentences = [
    ...harms.map(({ text }) => text),
    ...felt
      .filter(({ lane, text }) => lane !== 'lab' || (harms.length === 0 && text.endsWith('.')))
      .map(({ text }) => text),
    ...(endsBroken ? ['The API took no write at the end.'] : []),
    ...(exited.length === 0 ? [] : [`${enumerated(exited)} exited${restarts.join('')}.`]),
    ...spared.map(({ text }) => text),
  ];
  return [...new Set(sentences)];
}

/** These checks compare the run with the store's final state. A single member has no other to be compared with. */
function checksNotMade({ invariants, endsBroken, lanes }: RunResult): readonly string[] {
  if (!endsBroken) {
    return [];
  }
  const ids = [
    'no-lost-write',
    'linearizable',
    'ordered-watch',
    ...(lanes.includes('store-2') ? ['same-history'] : []),
  ];
  const unmade = invariants.filter(({ id, verdict }) => verdict === 'not-checked' && ids.includes(id));
  const whether = enumerated(unmade.map(({ what }) => `whether ${what}`));
  return unmade.length === 0 ? [] : [`Not known: ${whether}, because the cluster has ended broken.`];
}
