import { type ApiObject, type Event, escapeFieldValue, resources, StatusError } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { byBytes, since } from '@wherry/formats';
import { type DescribeContext, orRefusal } from './describer.ts';
import type { Outline } from './outline.ts';

const MIRROR = 'kubernetes.io/config.mirror';

/** The Events section, which ends most descriptions. */
export async function describeEvents(object: ApiObject, outline: Outline, context: DescribeContext): Promise<void> {
  const events = await listEvents(context.client, object);
  if (events.length === 0) {
    outline.field('Events', '<none>');
    return;
  }
  // Sorted by lastTimestamp alone, as in kubectl. The scheduler's events have none and come first.
  const sorted = events.toSorted((a, b) => byBytes(a.lastTimestamp ?? '', b.lastTimestamp ?? ''));
  outline.block('Events', (inner) => {
    // kubectl underlines Age with four dashes.
    inner.row('Type', 'Reason', 'Age', 'From', 'Message').row('----', '------', '----', '----', '-------');
    for (const event of sorted) {
      const { type = '', reason = '', message = '', source, reportingComponent = '' } = event;
      inner.row(type, reason, ageText(event, context.nowMs), source?.component || reportingComponent, message.trim());
    }
  });
}

async function listEvents(client: ApiClient, object: ApiObject): Promise<readonly Event[]> {
  const { name = '', namespace = '' } = object.metadata ?? {};
  const events: Event[] = [];
  for (const uid of uidsOf(object)) {
    const fields = Object.entries({ name, namespace, kind: object.kind, uid }).filter(
      ([, value]) => value !== undefined,
    );
    const fieldSelector = fields
      .map(([key, value = '']) => `involvedObject.${key}=${escapeFieldValue(value)}`)
      .join(',');
    const list = await orRefusal(client.list(resources.events, { fieldSelector, ...(namespace && { namespace }) }));
    if (!(list instanceof StatusError)) {
      events.push(...list.items);
    }
  }
  return events;
}

/** A kubelet refers to its node by the name in place of the uid, and to a static pod by the uid of its manifest. */
function uidsOf({ apiVersion, kind, metadata }: ApiObject): readonly (string | undefined)[] {
  if (apiVersion === 'v1' && kind === 'Node') {
    return [metadata?.uid, metadata?.name];
  }
  if (apiVersion === 'v1' && kind === 'Pod') {
    return [metadata?.annotations?.[MIRROR] ?? metadata?.uid];
  }
  return [metadata?.uid];
}

function ageText({ eventTime, firstTimestamp, lastTimestamp, series, count = 1 }: Event, nowMs: number): string {
  const first = since(eventTime ?? firstTimestamp, nowMs);
  if (series) {
    return `${since(series.lastObservedTime, nowMs)} (x${series.count} over ${first})`;
  }
  return count > 1 ? `${since(lastTimestamp, nowMs)} (x${count} over ${first})` : first;
}
