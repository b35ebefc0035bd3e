// Gives each measured time of a run its parts, and chooses the timers that its report draws.

import type { Expectation } from '../experiments/experiment.ts';
import { servesApi } from '../explain/causes.ts';
import { AT_ONCE_MS, type ExplainedRun, type Point } from '../explain/chain.ts';
import { type Explanation, explain, NO_SETTING } from '../explain/explain.ts';
import { officialWaits } from '../explain/official-waits.ts';
import { ownReasons } from '../explain/own-reasons.ts';
import { restartWaits } from '../explain/restart-waits.ts';
import { Writes } from '../explain/writes.ts';
import type { Exit } from '../facts/facts.ts';
import { type RecordedWait, waitsOf } from '../record/waits.ts';
import type { ObjectChanges } from './object-changes.ts';
import { endsProcess } from './outages.ts';
import type { RunResult, Timer } from './result.ts';
import { hangWait, type PlayedStep, RunStep, requestPoint } from './step-causes.ts';

const TIMERS_MAX = 300;

export interface RunToExplain extends Pick<RunResult, 'events' | 'outages' | 'lanes' | 'writes' | 'expectations'> {
  readonly startedMs: number;
  readonly played: readonly PlayedStep[];
  readonly expect: readonly Expectation[];
  readonly exits: readonly Exit[];
  readonly changes: Pick<ObjectChanges, 'of'>;
  /** When each named step counts. */
  readonly moments: ReadonlyMap<string, number>;
  /** The period that a `writeGap` has measured. */
  readonly gapOf: (expectation: Expectation) => { readonly fromMs: number; readonly toMs: number } | undefined;
  /** Those of the clients of `clients` steps. */
  readonly clientWaits: readonly RecordedWait[];
  readonly isOfficial: boolean;
}

export function explainRun(run: RunToExplain): Pick<RunResult, 'expectations' | 'timers'> {
  const { events, lanes, isOfficial, moments } = run;
  // The run ends its remaining faults after its last step, so no step has waited for that.
  const overMs = run.played.at(-1)?.result.endedMs ?? 0;
  const outages = run.outages.map((outage) =>
    outage.toMs < overMs ? outage : { ...outage, toMs: Number.POSITIVE_INFINITY },
  );
  const writes = new Writes(events, lanes);
  const steps = run.played.map((played) => new RunStep(played, { ...run, writes }));
  const waits = allWaits(run);
  const explained: ExplainedRun = { events, waits, outages, steps, lanes, isOfficial };
  const onChains = new Set<RecordedWait>();
  const follow = (last: Point, fromMs: number, toMs: number): Explanation => {
    const explanation = explain(explained, writes, last, fromMs, toMs);
    for (const wait of explanation.waits) {
      onChains.add(wait);
    }
    return explanation;
  };

  const expectations = run.expectations.map((result, index) => {
    const expectation = run.expect[index];
    if (expectation === undefined || result.observedMs === undefined) {
      return result;
    }
    if (expectation.measure === 'writeGap') {
      // The writers pause between two writes, so a short gap has no other cause.
      if (result.observedMs <= AT_ONCE_MS) {
        return {
          ...result,
          parts: [{ ms: result.observedMs, reason: ownReasons.nextWrite, setting: NO_SETTING }],
        };
      }
      const gap = run.gapOf(expectation);
      return gap ? { ...result, parts: follow(requestPoint(gap.toMs), gap.fromMs, gap.toMs).parts } : result;
    }
    const toMs = moments.get(expectation.to);
    const step = steps.findLast(({ played }) => played.step.as === expectation.to);
    if (expectation.measure !== 'time' || toMs === undefined || step === undefined) {
      return result;
    }
    return { ...result, parts: follow(step.moment, toMs - result.observedMs, toMs).parts };
  });

  // The story also tells of conditions to which no time is measured. A generated experiment has no story to tell.
  const hasStory = run.expect.length > 0 || run.played.some(({ step }) => step.phase !== undefined);
  for (const step of hasStory ? steps : []) {
    const { step: given, result } = step.played;
    const waited =
      ['until', 'run', 'delete'].includes(given.kind) && (result.problem ?? result.ignoredProblem) === undefined;
    if (waited && given.phase !== 'setup' && given.phase !== 'cleanup') {
      const last = step.moment;
      const action = steps.findLast(({ acts, startedMs }) => acts && startedMs < last.atMs);
      follow(last, action?.startedMs ?? run.startedMs, last.atMs);
    }
  }
  return { expectations, timers: timersOf(waits, onChains) };
}

function allWaits(run: RunToExplain): readonly RecordedWait[] {
  const { events, outages, changes } = run;
  const logged = waitsOf(events).map((wait) => endedWithProcess(wait, run));
  const official = run.isOfficial
    ? officialWaits({ events, outages, changesOf: (resource) => changes.of([resource]) ?? [] })
    : [];
  return [
    ...logged,
    ...official,
    ...restartWaits(events),
    ...run.clientWaits,
    ...run.played.flatMap(hangWait),
    ...failedWrites(run, logged),
  ];
}

/** The background writes that failed late, unless a daemon has logged its own timeout for them. */
function failedWrites({ writes }: RunToExplain, logged: readonly RecordedWait[]): readonly RecordedWait[] {
  const timeouts = logged.filter(({ lane, kind }) => servesApi(lane) && (kind === 'timeout' || kind === 'silence'));
  return writes.failedMs.flatMap((toMs, index) => {
    const ms = writes.failedAfterMs?.[index] ?? 0;
    if (ms <= AT_ONCE_MS || timeouts.some((wait) => Math.abs(wait.toMs - toMs) <= AT_ONCE_MS)) {
      return [];
    }
    return {
      kind: 'timeout',
      reason: 'a write had no answer until it failed',
      lane: 'writes',
      fromMs: toMs - ms,
      toMs,
    };
  });
}

/** The waits that have decided something, and then those that counted down, whether they ran out or not. */
function timersOf(waits: readonly RecordedWait[], onChains: ReadonlySet<RecordedWait>): Timer[] {
  const countdowns = waits.filter((wait) => wait.countdown !== undefined && !onChains.has(wait));
  const elections = waits.filter((wait) => wait.kind === 'silence' && wait.setting === '--election-timeout');
  const chosen = [...new Set([...onChains, ...elections, ...countdowns])].slice(0, TIMERS_MAX);
  return chosen.map((wait) => {
    const { lane, reason, setting, key, watches, fromMs, toMs, cancelledMs } = wait;
    const subject = key ?? watches;
    const more = { ...(setting && { setting }), ...(subject && { subject }), ...(cancelledMs && { cancelledMs }) };
    return { lane, reason, fromMs, toMs, ...more, ...(onChains.has(wait) && { hasDecided: true as const }) };
  });
}

/** A timer that has not run out when its process ends counts as cancelled then. */
function endedWithProcess(wait: RecordedWait, { outages, exits }: RunToExplain): RecordedWait {
  const { lane, toMs, loggedMs = toMs, cancelledMs } = wait;
  const kills = outages.filter((each) => endsProcess(each) && each.members.includes(lane));
  const endsMs = [
    ...kills.map(({ fromMs }) => fromMs),
    ...exits.filter(({ daemon }) => daemon === lane).map(({ atMs }) => atMs),
  ];
  const firstMs = Math.min(...endsMs.filter((atMs) => atMs > loggedMs));
  return cancelledMs === undefined && firstMs < toMs - AT_ONCE_MS ? { ...wait, cancelledMs: firstMs } : wait;
}
