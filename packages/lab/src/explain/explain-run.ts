// Works out a run's causes from its record: the write that each event has answered, and the chain of events and waits
// that has ended each measured time. The parts, the story and the report's timers all come from these.

import { awaitsConvergence } from '../experiments/experiment.ts';
import { type RecordedWait, waitsOf } from '../record/waits.ts';
import { endsProcess } from '../run/outages.ts';
import type { MeasuredPeriod, PlayedRun } from '../run/played-run.ts';
import type { RunResult, Timer } from '../run/result.ts';
import { AT_ONCE_MS, type Point } from './chain.ts';
import { differencesIn } from './differences.ts';
import { Evidence } from './evidence.ts';
import { observedWaits } from './observed-waits.ts';
import { officialWaits } from './official-waits.ts';
import { ownReasons } from './own-reasons.ts';
import { type Chain, followChain, NO_SETTING } from './parts.ts';
import { isAction, requestPoint } from './steps.ts';
import { withCauses } from './writers.ts';

const TIMERS_MAX = 300;

export function explainRun(played: PlayedRun): RunResult {
  const run = { ...played, result: { ...played.result, events: withCauses(played.result.events) } };
  const { result, steps, periods } = run;
  const logged = waitsOf(result.events).map((wait) => endedWithProcess(wait, result));
  const waits = [...logged, ...(run.isOfficial ? officialWaits(run) : []), ...observedWaits(run, logged)];
  const evidence = new Evidence(run, waits);
  const onChains = new Set<RecordedWait>();
  const follow = (last: Point, fromMs: number, toMs: number): Chain => {
    const chain = followChain(evidence, last, fromMs, toMs);
    for (const wait of chain.waits) {
      onChains.add(wait);
    }
    return chain;
  };
  const chainOf = ({ fromMs, toMs, step: name }: MeasuredPeriod): Chain => {
    const step = steps.findLast((each) => name !== undefined && each.step.name === name);
    // The writers pause between two writes, so a short gap has no other cause.
    if (step === undefined && toMs - fromMs <= AT_ONCE_MS) {
      const parts = [{ ms: Math.round(toMs - fromMs), reason: ownReasons.nextWrite, setting: NO_SETTING }];
      return { parts, waits: [], controllers: new Set() };
    }
    return follow(step === undefined ? requestPoint(toMs) : evidence.steps.momentOf(step), fromMs, toMs);
  };
  const expectations = result.expectations.map((expectation, index) => {
    const period = periods[index];
    if (period === undefined) {
      return expectation;
    }
    const chain = chainOf(period);
    const differences = differencesIn(result.events, period, chain);
    return { ...expectation, parts: chain.parts, ...(differences.length > 0 && { differences }) };
  });

  // The story also tells of conditions to which no time is measured. A generated experiment has no story to tell.
  const hasStory = periods.length > 0 || !awaitsConvergence(steps.map(({ step }) => step));
  for (const each of hasStory ? steps : []) {
    const { kind, phase } = each.step;
    const hasWaited =
      ['until', 'run', 'delete'].includes(kind) && (each.result.problem ?? each.result.ignoredProblem) === undefined;
    if (hasWaited && phase !== 'setup' && phase !== 'cleanup') {
      const last = evidence.steps.momentOf(each);
      const action = steps.findLast((other) => isAction(other) && other.result.startedMs < last.atMs);
      follow(last, action?.result.startedMs ?? result.startedMs, last.atMs);
    }
  }
  return { ...result, expectations, timers: timersOf(waits, onChains) };
}

/** The waits that have decided something, and then those that counted down, whether they ran out or not. */
function timersOf(waits: readonly RecordedWait[], onChains: ReadonlySet<RecordedWait>): Timer[] {
  const countdowns = waits.filter((wait) => wait.countdown !== undefined && !onChains.has(wait));
  const elections = waits.filter((wait) => wait.kind === 'silence' && wait.setting === '--election-timeout');
  const chosen = [...new Set([...onChains, ...elections, ...countdowns])].slice(0, TIMERS_MAX);
  return chosen.map((wait) => {
    const { lane, reason, setting, controller, key, watches, object, fromMs, toMs, cancelledMs } = wait;
    const subject = object ?? key ?? watches;
    const more = { ...(setting && { setting }), ...(subject && { subject }), ...(cancelledMs && { cancelledMs }) };
    const owner = { ...(controller && { controller }), ...(watches && { watches }) };
    return { lane, reason, fromMs, toMs, ...more, ...owner, ...(onChains.has(wait) && { hasDecided: true as const }) };
  });
}

/** A timer that has not run out when its process ends counts as cancelled then. */
function endedWithProcess(wait: RecordedWait, { outages, exits }: RunResult): RecordedWait {
  const { lane, toMs, loggedMs = toMs, cancelledMs } = wait;
  const kills = outages.filter((each) => endsProcess(each) && each.members.includes(lane));
  const endsMs = [
    ...kills.map(({ fromMs }) => fromMs),
    ...exits.filter(({ daemon }) => daemon === lane).map(({ atMs }) => atMs),
  ];
  const firstMs = Math.min(...endsMs.filter((atMs) => atMs > loggedMs));
  return cancelledMs === undefined && firstMs < toMs - AT_ONCE_MS ? { ...wait, cancelledMs: firstMs } : wait;
}
