import { getCondition, isPodReady, type Node, type Pod } from '@wherry/api';
import { termLed } from '../checks/leaders.ts';
import type { ObservedEvent } from '../checks/watch-history.ts';
import type { TimelineEvent } from '../record/event.ts';
import { isStop, meaningOf } from '../record/meanings.ts';
import { endsProcess } from './outages.ts';
import type { Outage, Span } from './result.ts';

/** More pod lanes than this make the timeline unreadable. */
const PODS_MAX = 30;
const NODES_MAX = 12;

/** The states of pods over time: one lane per pod, in order of appearance. */
export function podSpans(events: readonly ObservedEvent<Pod>[], startedMs: number, endedMs: number): readonly Span[] {
  const pods = Map.groupBy(events, ({ object }) => object.metadata?.uid);
  const isGoneBeforeStart = (changes: readonly ObservedEvent<Pod>[]): boolean => {
    const last = changes.at(-1);
    return last?.type === 'DELETED' && last.atMs < startedMs;
  };
  return [...pods.values()]
    .filter((changes) => !isGoneBeforeStart(changes))
    .slice(0, PODS_MAX)
    .flatMap((changes) => objectSpans(changes, podState, startedMs, endedMs));
}

/** The readiness and taints of nodes over time. In a large cluster, the nodes that changed most get the lanes. */
export function nodeSpans(events: readonly ObservedEvent<Node>[], startedMs: number, endedMs: number): readonly Span[] {
  const nodes = Map.groupBy(events, ({ key }) => key);
  const lanes = [...nodes.values()].map((changes) => objectSpans(changes, nodeState, startedMs, endedMs));
  const mostChanged = lanes.sort((a, b) => b.length - a.length).slice(0, NODES_MAX);
  return mostChanged.flat().sort((a, b) => a.lane.localeCompare(b.lane, 'en', { numeric: true }));
}

type State = Pick<Span, 'lane' | 'what' | 'good'>;

function objectSpans<T>(
  changes: readonly ObservedEvent<T>[],
  stateOf: (object: T) => State,
  startedMs: number,
  endedMs: number,
): readonly Span[] {
  const spans: Span[] = [];
  for (const [index, { type, object, atMs }] of changes.entries()) {
    if (type === 'DELETED') {
      continue;
    }
    const state = stateOf(object);
    const toMs = changes[index + 1]?.atMs ?? endedMs;
    const before = spans.at(-1);
    const isUnchanged = before?.what === state.what && before.toMs === atMs;
    if (isUnchanged) {
      spans[spans.length - 1] = { ...before, toMs };
    } else {
      spans.push({ ...state, fromMs: atMs, toMs });
    }
  }
  return spans
    .filter(({ toMs }) => toMs >= startedMs)
    .map((span) => ({ ...span, fromMs: Math.max(span.fromMs, startedMs) }));
}

function podState(pod: Pod): State {
  const { metadata, spec, status } = pod;
  const lane = `pod ${metadata?.name}`;
  const where = spec?.nodeName === undefined ? '' : ` on ${spec.nodeName}`;
  if (metadata?.deletionTimestamp !== undefined) {
    const isEvicted = getCondition(status?.conditions, 'DisruptionTarget')?.status === 'True';
    return { lane, what: `${isEvicted ? 'evicted, ' : ''}Terminating${where}`, good: false };
  }
  if (isPodReady(pod)) {
    return { lane, what: `ready${where}`, good: true };
  }
  const phase = status?.phase === 'Running' ? 'not ready' : (status?.phase ?? 'Pending').toLowerCase();
  return { lane, what: `${phase}${where}`, good: status?.phase === 'Succeeded' };
}

function nodeState({ metadata, spec, status }: Node): State {
  const good = getCondition(status?.conditions, 'Ready')?.status === 'True';
  const effects = Map.groupBy(spec?.taints ?? [], ({ key }) => key.replace('node.kubernetes.io/', ''));
  const taints = [...effects].map(([key, all]) => `, taint ${key}:${all.map(({ effect }) => effect).join('+')}`);
  return { lane: `node ${metadata?.name}`, what: `${good ? 'Ready' : 'NotReady'}${taints.join('')}`, good };
}

/**
 * The periods in which each daemon believed that it led: until it logs another role or stops, or is killed. Another
 * daemon's election does not end one, so the periods overlap where two believed it at once.
 */
export function leaderSpans(
  events: readonly TimelineEvent[],
  outages: readonly Outage[],
  endedMs: number,
): readonly Span[] {
  const changes = events.filter((event) => event.kind === 'leader' || isStop(event));
  const deaths = outages.filter(endsProcess);
  const spans: Span[] = [];
  for (const [index, event] of changes.entries()) {
    const what = leadershipOf(event);
    if (what === undefined) {
      continue;
    }
    const { lane, atMs: fromMs } = event;
    const nextChange = changes.slice(index + 1).find((later) => later.lane === lane);
    const laterDeaths = deaths.filter((death) => death.members.includes(lane) && death.fromMs >= fromMs);
    const toMs = Math.min(nextChange?.atMs ?? endedMs, ...laterDeaths.map((death) => death.fromMs));
    spans.push({ lane, what, good: true, fromMs, toMs });
  }
  return spans;
}

/** The label of the period that begins with this event; undefined unless a daemon has won an election or a Lease. */
function leadershipOf(event: TimelineEvent): string | undefined {
  const term = termLed(event)?.term;
  if (term !== undefined) {
    return `leads, term ${term}`;
  }
  return meaningOf(event)?.kind === 'lease-taken' ? 'leads' : undefined;
}
