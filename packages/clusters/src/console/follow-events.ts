// The console's Activity for a cluster without an audit log, such as one of kubeadm.

import { type Event, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Following } from '@wherry/console';
import { type Clock, pause } from '@wherry/daemon';
import { describeError } from '@wherry/kubectl/failure';
import { eventTimeMs } from '@wherry/kubectl/lazy';
import type { TimelineEvent } from '@wherry/lab';

const WATCH_SECONDS = 30;
/** A paused API server never ends a watch. */
const WATCH_MS_MAX = 40_000;
const TICK_MS = 1000;
const RETRY_MS = 2000;

/** The Events that exist, then each new or repeated one. It goes on after an outage of the API. */
export async function* followEvents(
  client: ApiClient,
  clock: Clock,
  { signal: stop, onRead }: Following,
): AsyncGenerator<TimelineEvent> {
  // A watch has no backlog to read, and an outage of it has a row of its own.
  const ticking = tick(clock, stop, onRead);
  let shownRevision = 0;
  while (!stop.aborted) {
    const signal = AbortSignal.any([stop, AbortSignal.timeout(WATCH_MS_MAX)]);
    try {
      const { items, metadata } = await client.list(resources.events, { signal });
      yield* items.filter((event) => Number(event.metadata.resourceVersion) > shownRevision).map(toTimelineEvent);
      shownRevision = Number(metadata?.resourceVersion);
      const options = { resourceVersion: String(shownRevision), timeoutSeconds: WATCH_SECONDS, signal };
      for await (const change of client.watch(resources.events, options)) {
        shownRevision = Number(change.object.metadata?.resourceVersion);
        if (change.type === 'ADDED' || change.type === 'MODIFIED') {
          yield toTimelineEvent(change.object);
        }
      }
    } catch (error) {
      if (stop.aborted) {
        break;
      }
      const details = [describeError(error)];
      yield { atMs: clock.now(), lane: 'console', kind: 'problem', text: 'cannot read Events', details };
    }
    await pause(clock, RETRY_MS, stop);
  }
  await ticking;
}

async function tick(clock: Clock, stop: AbortSignal, onRead: Following['onRead']): Promise<void> {
  do {
    onRead(clock.now());
  } while (await pause(clock, TICK_MS, stop));
}

function toTimelineEvent(event: Event): TimelineEvent {
  const { kind = '', name = '' } = event.involvedObject ?? {};
  const component = event.source?.component || event.reportingComponent || 'unknown';
  return {
    atMs: eventTimeMs(event),
    lane: event.source?.host ? `${component}-${event.source.host}` : component,
    kind: event.type === 'Warning' ? 'problem' : 'plan',
    text: `${kind.toLowerCase()}/${name}: ${event.message ?? event.reason}`,
  };
}
