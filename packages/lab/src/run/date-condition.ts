// A poll tells that a condition holds, and the run's record tells since when.
import type { Condition } from '../experiments/experiment.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { ConditionContext } from '../steps/condition-context.ts';
import { firstMatching, objectQuery, observedSince } from '../steps/conditions.ts';
import { heldSinceMs } from '../steps/object-query.ts';
import { loggedEndMs, loggedRestartMs } from './exits.ts';
import type { ObjectChanges } from './object-changes.ts';
import { endsProcess } from './outages.ts';
import type { Outage } from './result.ts';
import { leaderSpans } from './spans.ts';

/** What a run has recorded so far. */
export interface RunRecord {
  /** Returns the events in chronological order. */
  events(): Promise<readonly TimelineEvent[]>;
  outages(): readonly Outage[];
  readonly changes: Pick<ObjectChanges, 'of' | 'completeFromMs' | 'hasChanged'>;
}

/** What the polls of a step found. */
export interface Sighting {
  /** When the last poll began that found the condition false; undefined if none did. */
  readonly missedMs: number | undefined;
  /** When a poll found it true. */
  readonly seenMs: number;
}

/**
 * The time of the event that made a condition true, which may be before its step began.
 * @returns undefined if the record has no such event
 */
export async function dateCondition(
  condition: Condition,
  sighting: Sighting,
  context: ConditionContext,
  record: RunRecord,
): Promise<number | undefined> {
  switch (condition.kind) {
    case 'writes': {
      const { acknowledgedMs, sinceMs } = context;
      if (condition.writes === 'acknowledged') {
        return acknowledgedMs.find((atMs) => atMs > sinceMs);
      }
      // The last acknowledgement is not a part of the silence.
      const lastMs = acknowledgedMs.at(-1);
      return lastMs === undefined ? undefined : lastMs + 1;
    }
    case 'traffic': {
      const traffic = context.traffic.get(condition.traffic);
      return condition.is === 'succeeding' ? traffic?.succeedingSinceMs : traffic?.failingSinceMs;
    }
    case 'clients': {
      const tally = context.clients.get(condition.clients)?.tally;
      return condition.status === undefined ? tally?.state.sinceMs : tally?.firstAnsweredMs(condition.status);
    }
    case 'fact': {
      const observations = (await observedSince(condition.since, context)) ?? [];
      const [first] = observations.filter(({ fact }) => fact === condition.fact).sort((a, b) => a.atMs - b.atMs);
      return first?.atMs;
    }
    case 'event': {
      const inOrder = (await context.events()).toSorted((a, b) => a.atMs - b.atMs);
      return firstMatching(inOrder, condition.event)?.atMs;
    }
    case 'leader':
      return leaderMs(condition.leader, sighting, await record.events(), record.outages());
    case 'daemon':
      return daemonMs(condition, sighting, await record.events(), record.outages());
    case 'node':
    case 'pods':
    case 'settled':
    case 'workloads':
    case 'endpoints':
    case 'object':
      return objectsMs(condition, sighting, context, record);
    case 'run':
    case 'converged':
      return undefined;
  }
}

/** The latest change among the leaders of a kind: an election, a step down, or the pause or return of one of them. */
function leaderMs(
  kind: string,
  { seenMs }: Sighting,
  events: readonly TimelineEvent[],
  outages: readonly Outage[],
): number | undefined {
  const ofKind = events.filter(({ lane, atMs }) => lane.startsWith(`${kind}-`) && atMs <= seenMs);
  const timesMs: number[] = [];
  for (const { lane, fromMs, toMs } of leaderSpans(ofKind, outages, Number.POSITIVE_INFINITY)) {
    const pauses = outages.filter((outage) => outage.kind === 'pause' && outage.members.includes(lane));
    const pausesMs = pauses.flatMap((pause) => [pause.fromMs, pause.toMs]);
    timesMs.push(fromMs, toMs, ...pausesMs.filter((atMs) => atMs > fromMs && atMs < toMs));
  }
  return latest(timesMs.filter((atMs) => atMs <= seenMs));
}

function daemonMs(
  { daemon, state }: Condition<'daemon'>,
  { missedMs = 0, seenMs }: Sighting,
  events: readonly TimelineEvent[],
  outages: readonly Outage[],
): number | undefined {
  const own = outages.filter(({ members }) => members.includes(daemon));
  const pauses = own.filter(({ kind }) => kind === 'pause');
  const endings = own.filter((outage) => endsProcess(outage) || outage.kind === 'stop');
  const startsOf = (all: readonly Outage[]) => all.filter(({ toMs }) => toMs > seenMs).map(({ fromMs }) => fromMs);
  switch (state) {
    case 'paused':
      return latest(startsOf(pauses));
    case 'gone':
      return latest([loggedEndMs(events, daemon, missedMs, seenMs), ...startsOf(endings)]);
    case 'running': {
      const endsMs = [...pauses, ...endings].map(({ toMs }) => toMs).filter((toMs) => toMs <= seenMs);
      return latest([loggedRestartMs(events, daemon, 0, seenMs), ...endsMs]);
    }
  }
}

function objectsMs(
  condition: Condition,
  { seenMs }: Sighting,
  { containers }: ConditionContext,
  { changes }: RunRecord,
): number | undefined {
  const query = objectQuery(condition);
  const known = query && changes.of(query.resources)?.filter(({ atMs }) => atMs <= seenMs);
  const sinceMs = query && known && heldSinceMs(query, known);
  if (sinceMs === undefined || sinceMs < changes.completeFromMs) {
    return undefined;
  }
  if (condition.kind !== 'settled') {
    return sinceMs;
  }
  // A container may have outlived its pod.
  const runs = containers?.runs.filter(({ identity }) => identity.startsWith(`${condition.settled}/`)) ?? [];
  return latest([sinceMs, ...runs.map(({ endedMs }) => endedMs)]);
}

function latest(timesMs: readonly (number | undefined)[]): number | undefined {
  const known = timesMs.filter((atMs) => atMs !== undefined);
  return known.sort((a, b) => a - b).at(-1);
}
