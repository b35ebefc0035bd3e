import type { Node, Pod } from '@wherry/api';
import type { ObservedEvent } from '../checks/watch-history.ts';
import { withCauses } from '../explain/writers.ts';
import { leaderSpans, nodeSpans, podSpans } from '../run/spans.ts';
import type { Statement, StoryRecord } from './statement.ts';
import { tellStory } from './story.ts';

/** What was seen of a cluster outside an experiment. `startedMs` is before the first outage, and all outages overlap. */
export interface Observed extends Omit<StoryRecord, 'steps' | 'invariants' | 'spans'> {
  readonly pods: readonly ObservedEvent<Pod>[];
  readonly nodes: readonly ObservedEvent<Node>[];
}

/** The story of outages so far, as a report would tell it. */
export function tellObserved({ pods, nodes, ...seen }: Observed): readonly Statement[] {
  const { startedMs, endedMs, outages } = seen;
  const events = withCauses(seen.events);
  const spans = [
    ...leaderSpans(events, outages, endedMs),
    ...nodeSpans(nodes, startedMs, endedMs),
    ...podSpans(pods, startedMs, endedMs),
  ];
  return tellStory({ ...seen, events, spans, steps: [], invariants: [] }).episodes[0]?.statements ?? [];
}
