import { isPodReady, type Pod } from '@wherry/api';
import type { ObservedEvent } from '../checks/watch-history.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { Outage, Span } from './result.ts';

/** More pod lanes than this make the timeline unreadable. */
const PODS_MAX = 30;

/** The states of pods over time: one lane per pod, in order of appearance. */
export function podSpans(events: readonly ObservedEvent<Pod>[], startedMs: number, endedMs: number): readonly Span[] {
  const pods = Map.groupBy(events, ({ object }) => object.metadata?.uid);
  return [...pods.values()]
    .filter((changes) => (changes.at(-1)?.atMs ?? 0) >= startedMs || changes.at(-1)?.type !== 'DELETED')
    .slice(0, PODS_MAX)
    .flatMap((changes) => spansForPod(changes, startedMs, endedMs));
}

function spansForPod(changes: readonly ObservedEvent<Pod>[], startedMs: number, endedMs: number): readonly Span[] {
  const spans: Span[] = [];
  for (const [index, { type, object, atMs }] of changes.entries()) {
    if (type === 'DELETED') break;
    const { what, good } = displayState(object);
    const toMs = changes[index + 1]?.atMs ?? endedMs;
    const before = spans.at(-1);
    // Extend the previous span if the displayed state did not change.
    if (before?.what === what) spans[spans.length - 1] = { ...before, toMs };
    else spans.push({ lane: `pod ${object.metadata?.name}`, what, good, fromMs: atMs, toMs });
  }
  return spans
    .filter(({ toMs }) => toMs >= startedMs)
    .map((span) => ({ ...span, fromMs: Math.max(span.fromMs, startedMs) }));
}

function displayState(pod: Pod): Pick<Span, 'what' | 'good'> {
  const { metadata, spec, status } = pod;
  const where = spec?.nodeName === undefined ? '' : ` on ${spec.nodeName}`;
  if (metadata?.deletionTimestamp !== undefined) return { what: `ending${where}`, good: false };
  if (isPodReady(pod)) return { what: `ready${where}`, good: true };
  return { what: `${(status?.phase ?? 'Pending').toLowerCase()}${where}`, good: status?.phase === 'Succeeded' };
}

/** Periods of leadership. Each ends when another daemon becomes leader or a fault hits this one. */
export function leaderSpans(
  events: readonly TimelineEvent[],
  outages: readonly Outage[],
  endedMs: number,
): readonly Span[] {
  const leaders = events.filter(({ kind, text }) => kind === 'leader' && /^(leader in term|became leader)/.test(text));
  return leaders.map(({ lane, text, atMs }, index) => {
    const next = leaders.slice(index + 1).find((other) => kindOf(other.lane) === kindOf(lane));
    const broken = outages.find(({ members, fromMs }) => members.includes(lane) && fromMs > atMs);
    const toMs = Math.min(next?.atMs ?? endedMs, broken?.fromMs ?? endedMs);
    return {
      lane,
      what: text.replace(/^leader in/, 'leads,').replace('became leader', 'leads'),
      good: true,
      fromMs: atMs,
      toMs,
    };
  });
}

/** `store-2` gives `store`. */
const kindOf = (lane: string): string => lane.replace(/-\d+$/, '');
