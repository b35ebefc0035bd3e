import { passWrites } from '../run/explained-by-faults.ts';
import type { Outage } from '../run/result.ts';
import { counted, isWithin, kindOf, type Period, roughly, type Statement, type StoryRecord } from './statement.ts';

/** The lab writes about thirty times a second, so a gap this long is an outage. */
const PAUSE_MS = 1_000;
/** While one of several pods is dead, a few requests in a row succeed by chance. */
const RECOVERY_ANSWERS = 20;

/** A network fault delays writes only if both of its ends are on their way. */
const delaysWrites = ({ members, sides }: Outage): boolean => (sides ?? [members]).every((names) => passWrites(names));

/** The trouble that the lab's writers had in this period, if any, and when it ended. */
export function writeStatements(
  { writes, steps, endedMs, outages, lanes = [] }: StoryRecord,
  period: Period,
): readonly Statement[] {
  if (writes === undefined) {
    return [];
  }
  const { acknowledgedMs } = writes;
  // The run had no background load.
  if (writes.failedMs.length === 0 && acknowledgedMs.every((atMs) => atMs <= (steps[0]?.startedMs ?? 0))) {
    return [];
  }
  const failed = writes.failedMs.filter((atMs) => isWithin(period, atMs));
  // A gap during a fault that no write passes has another cause, such as a busy host.
  const faults = outages.filter(({ fromMs }) => isWithin(period, fromMs));
  if (failed.length === 0 && faults.length > 0 && !faults.some(delaysWrites)) {
    return [];
  }
  // The writers stop at the first acknowledgement after the last step. Waiting for their last answers is no outage.
  const lastMs = acknowledgedMs.at(-1) ?? 0;
  const stoppedMs = lastMs > (steps.at(-1)?.endedMs ?? endedMs) ? lastMs : endedMs;
  // As in the measure `writeGap`, a gap counts from the last write before it.
  const beforeMs = acknowledgedMs.findLast((atMs) => atMs <= period.fromMs && atMs > period.fromMs - PAUSE_MS / 2);
  const times = [
    beforeMs ?? period.fromMs,
    ...acknowledgedMs.filter((atMs) => isWithin(period, atMs)),
    Math.min(period.toMs, stoppedMs),
  ];
  const gap = times
    .slice(1)
    .map((toMs, index) => ({ fromMs: times[index] ?? toMs, toMs }))
    .reduce((a, b) => (b.toMs - b.fromMs > a.toMs - a.fromMs ? b : a));
  const gapMs = gap.toMs - gap.fromMs;
  const isPause = gapMs >= PAUSE_MS;
  if (!isPause && failed.length === 0) {
    return [];
  }
  const failures = failed.length === 0 ? [] : [`${counted(failed.length, 'write')} of the lab failed.`];
  // The lab's writers keep their connection, so they tell nothing about the other API servers.
  const hasOtherServers = lanes.filter((lane) => kindOf(lane) === 'apiserver').length > 1;
  const pause = hasOtherServers
    ? 'A client that was already connected could not write'
    : 'The API acknowledged no write';
  const impact: Statement = {
    phase: 'impact',
    atMs: isPause ? Math.max(gap.fromMs, period.fromMs) : (failed[0] ?? period.fromMs),
    lane: 'writes',
    text: [...(isPause ? [`${pause} for ${roughly(gapMs)}.`] : []), ...failures].join(' '),
  };
  const troubleEndMs = Math.max(isPause ? gap.toMs : 0, failed.at(-1) ?? 0);
  const atMs = acknowledgedMs.find((each) => each >= troubleEndMs && isWithin(period, each));
  if (atMs === undefined) {
    return [impact];
  }
  return [impact, { phase: 'recovery', atMs, lane: 'writes', text: 'Writes are acknowledged again.' }];
}

/** What the console saw, which read from the API again and again in this period. */
export function readStatements({ failedReads, outages, endedMs }: StoryRecord, period: Period): readonly Statement[] {
  if (failedReads === undefined) {
    return [];
  }
  const lane = 'reads';
  const all = failedReads.filter(({ fromMs, toMs }) => toMs > period.fromMs && fromMs < period.toMs);
  if (all.length === 0) {
    return [{ phase: 'impact', atMs: period.fromMs, lane, text: 'No read from the API failed.', isOverall: true }];
  }

  // A gap is told after the last fault that had begun when its first read failed. That read may have been sent earlier.
  const faultTimes = outages.map(({ fromMs }) => fromMs).filter((atMs) => isWithin(period, atMs));
  const byFault = Map.groupBy(all, ({ fromMs, failedMs = fromMs }) =>
    Math.max(period.fromMs, ...faultTimes.filter((atMs) => atMs <= failedMs)),
  );

  return [...byFault].flatMap(([faultMs, gaps]): readonly Statement[] => {
    const firstMs = Math.min(...gaps.map(({ fromMs }) => fromMs));
    const lastMs = Math.max(...gaps.map(({ toMs }) => toMs));
    const gapsMs = gaps.reduce((sum, { fromMs, toMs }) => sum + Math.min(toMs, endedMs) - fromMs, 0);
    const text = `The API served the console no consistent read for ${roughly(gapsMs)}.`;
    const impact: Statement = { phase: 'impact', atMs: Math.max(firstMs, faultMs), lane, text };
    if (lastMs > endedMs) {
      return [impact];
    }
    return [impact, { phase: 'recovery', atMs: lastMs, lane, text: 'The API serves reads again.' }];
  });
}

/** What the application's users saw of the requests that they sent in this period. */
export function trafficStatements({ traffic }: StoryRecord, period: Period): readonly Statement[] {
  const within = (times: readonly number[] = []) =>
    times.filter((atMs) => isWithin(period, atMs)).sort((a, b) => a - b);
  const answered = within(traffic?.acknowledgedMs);
  const failed = within(traffic?.failedMs);
  const firstMs = failed[0];
  const lastMs = failed.at(-1);
  const impact = { phase: 'impact', lane: 'traffic' } as const;
  if (firstMs === undefined || lastMs === undefined) {
    const text = `The application answered all of ${counted(answered.length, 'request')}.`;
    return answered.length === 0 ? [] : [{ ...impact, atMs: period.fromMs, text, isOverall: true }];
  }
  const sent = failed.length + answered.filter((atMs) => atMs >= firstMs && atMs <= lastMs).length;
  const text = `${failed.length} of ${counted(sent, 'request')} to the application failed, within ${roughly(lastMs - firstMs)}.`;
  const afterwards = answered.filter((each) => each > lastMs);
  const [atMs] = afterwards;
  const felt = { ...impact, atMs: firstMs, text };
  if (atMs === undefined || afterwards.length < RECOVERY_ANSWERS) {
    return [felt];
  }
  return [felt, { phase: 'recovery', atMs, lane: 'traffic', text: 'The application answers every request again.' }];
}

/**
 * What began to happen to the user's objects in this period. The application's requests have their own lane.
 * @param isFirst whether it is the run's first episode, which also has what began before it
 */
export function effectStatements(
  { effects = [] }: StoryRecord,
  period: Period,
  isFirst: boolean,
): readonly Statement[] {
  return effects.flatMap(({ kind, text, fromMs }): readonly Statement[] => {
    const told = { phase: 'impact', lane: 'lab', text } as const;
    if (kind === 'traffic' || kind === 'none') {
      return [];
    }
    if (isFirst && fromMs < period.fromMs) {
      return [{ ...told, atMs: period.fromMs, isOverall: true }];
    }
    return isWithin(period, fromMs) ? [{ ...told, atMs: fromMs }] : [];
  });
}

/** The invariants that the run violated. They are found at its end, so they belong to no fault in particular. */
export function violationStatements({ invariants }: StoryRecord, { fromMs }: Period): readonly Statement[] {
  return invariants.flatMap(({ what, problems: [first, ...more] }): readonly Statement[] => {
    if (first === undefined) {
      return [];
    }
    const others = more.length === 0 ? '' : `, and ${more.length} more`;
    return [
      {
        phase: 'impact',
        atMs: fromMs,
        lane: 'lab',
        isOverall: true,
        text: `In this run it is not true that ${what}: ${first.split('\n')[0]}${others}.`,
      },
    ];
  });
}
