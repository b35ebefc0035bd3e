// The first lines of a run's result, at a terminal, in the playground and in the report.
import { gapLines } from '../record/gaps.ts';
import { describeObserved, hasValue } from '../run/evaluate.ts';
import type { ExpectationResult, RunResult, StepResult } from '../run/result.ts';
import { largestWaitOf } from './largest-wait.ts';
import { mainPeriod } from './marked-steps.ts';
import { enumerated, isWithin } from './statement.ts';
import type { Story } from './story.ts';
import { whatBroke } from './what-broke.ts';

const LINES_MAX = 5;
/** Sentences share a line up to this length. */
const LINE_CHARACTERS_MAX = 175;
const REASON_CHARACTERS_MAX = 200;

/**
 * In at most five lines: what broke, what failed and why, what that did to the user's objects, each measured value, and the
 * largest wait. Further lines say what is not known.
 */
export function answerOf(run: RunResult, story: Story): readonly string[] {
  const opening = [whatBroke(run), failureOf(run)].filter((line) => line !== undefined);
  const closing = [largestWaitOf(run)].filter((line) => line !== undefined);
  const values = measuredValues(run);
  const spare = LINES_MAX - opening.length - closing.length;
  const sentences = effectsOf(run, story);
  const measured = packed(values, '; ', spare - Math.min(1, sentences.length)).map((line) => `Measured: ${line}.`);
  const effects = effectLines(sentences, spare - measured.length);
  return [...opening, ...effects, ...measured, ...closing, ...gapLines(run.gaps ?? []), ...checksNotMade(run)];
}

function failureOf(run: RunResult): string | undefined {
  const { held, steps, invariants, expectations, bugs = [], mitigations = [] } = run;
  if (held) {
    return undefined;
  }
  const violated = invariants.filter(
    ({ problems, isViolationExpected }) => problems.length > 0 && !isViolationExpected,
  );
  const spared = invariants.filter(({ problems, isViolationExpected }) => problems.length === 0 && isViolationExpected);
  // A `parallel` step fails with its branch, and after it.
  const failed = steps.filter(({ problem }) => problem !== undefined);
  const [first] = failed;
  // Behind a failed step, a value that never came is no news.
  const missed = expectations.filter((each) => !each.held && (first === undefined || isMeasured(each)));
  const switchedOn = [...bugs.map((name) => `the bug ${name}`), ...mitigations.map((name) => `the mitigation ${name}`)];
  const sentences = [
    ...violated.slice(0, 1).map(({ what, problems }) => `It is not true that ${what}: ${inOneLine(problems[0])}`),
    ...failed.filter((step) => step === first || step.isUnhitFault).map(describeFailedStep),
    ...missed.map((each) => `“${each.name}” was ${describeObserved(each)}, and should be ${each.wanted}`),
    ...spared.map(({ what }) => `The experiment expects a violation of “${what}”, and there was none`),
    ...(switchedOn.length === 0 ? [] : [`It ran with ${enumerated(switchedOn)}`]),
  ];
  return `Failed: ${sentences.map((text) => (/[.…]$/.test(text) ? text : `${text}.`)).join(' ')}`;
}

const isMeasured = ({ observedMs, observed }: ExpectationResult): boolean => (observedMs ?? observed) !== undefined;

/** Of a command's output it has the error, and of the pods that were not ready the first. */
function describeFailedStep({ what, problem = '', output = '', obstacles: [obstacle] = [] }: StepResult): string {
  const [error] = (what.startsWith('wherry ') && /^error: .*/im.exec(output)) || [];
  const own =
    obstacle === undefined ? problem : problem.slice(0, problem.lastIndexOf(`\n${obstacle.workload}: ${obstacle.why}`));
  const reasons = [error ?? own, ...(obstacle === undefined ? [] : [`${obstacle.workload}: ${obstacle.why}`])];
  return `“${inOneLine(what)}”: ${reasons.map(inOneLine).join('; ')}`;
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

function effectLines(sentences: readonly string[], linesMax: number): readonly string[] {
  const lines = packed(sentences, ' ', Infinity);
  const shown = lines.slice(0, linesMax);
  const left = sentences.filter((sentence) => !shown.some((line) => line.includes(sentence))).length;
  const more = left === 0 ? '' : ` (and ${left} more)`;
  return shown.map((line, index) => `Effect: ${line}${index === shown.length - 1 ? more : ''}`);
}

/** In the order of the file, since a name such as "until then" refers to the one before it. One that has missed its bound is among the failures. */
function measuredValues({ expectations }: RunResult): readonly string[] {
  const shown = expectations.filter((each) => hasValue(each) && (each.held || !isMeasured(each)));
  return shown.map((each) => `${each.name}: ${describeObserved(each)}`);
}

/** Fills lines in order. The last one that is allowed takes all the rest. */
function packed(texts: readonly string[], separator: string, linesMax: number): readonly string[] {
  const lines: string[] = [];
  for (const text of texts) {
    const last = lines.at(-1);
    if (last !== undefined && (lines.length >= linesMax || last.length + text.length < LINE_CHARACTERS_MAX)) {
      lines[lines.length - 1] = `${last}${separator}${text}`;
    } else {
      lines.push(text);
    }
  }
  return lines;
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
