import type { Event } from '@wherry/api';
import { since } from '@wherry/formats';
import { text, wide } from '../strategy/columns.ts';
import { type Rules, strategyOf } from '../strategy/define.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';
import { checkEvent, checkStrictCreate, checkStrictUpdate } from './event-validation.ts';

type Involved = Event['involvedObject'];

function involved(field: keyof Involved): (event: Event) => string {
  return (event) => event.involvedObject?.[field] ?? '';
}

const involvedFields = ['kind', 'namespace', 'name', 'uid', 'apiVersion', 'resourceVersion', 'fieldPath'] as const;

/** Both versions' names for the same fields: involvedObject (core/v1) is regarding (events.k8s.io/v1). */
const fieldSelectors: Record<string, (event: Event) => string> = {
  reason: (event) => event.reason ?? '',
  type: (event) => event.type ?? '',
  source: (event) => event.source?.component || (event.reportingComponent ?? ''),
  reportingComponent: (event) => event.reportingComponent ?? '',
  reportingController: (event) => event.reportingComponent ?? '',
};
for (const field of involvedFields) {
  fieldSelectors[`involvedObject.${field}`] = involved(field);
  fieldSelectors[`regarding.${field}`] = involved(field);
}

const rules: Rules<Event> = {
  allowCreateOnUpdate: true,
  check: checkEvent,
  fieldSelectors,
  columns: [
    text('Last Seen', lastSeen),
    text('Type', (event) => event.type ?? ''),
    text('Reason', (event) => event.reason ?? ''),
    text('Object', target),
    wide(text('Subobject', involved('fieldPath'))),
    wide(text('Source', source)),
    text('Message', (event) => (event.message ?? '').trim()),
    wide(text('First Seen', firstSeen)),
    wide(text('Count', count)),
    { ...wide(text<Event>('Name', (event) => event.metadata?.name ?? '')), format: 'name' },
  ],
};

/** Of core/v1, whose clients were never held to much. */
export const eventStrategy = strategyOf<Event>({
  ...rules,
  validateName: asPrefix(pathSegment),
  allowUnqualifiedFinalizers: true,
});

/** Of events.k8s.io/v1: the same objects, with more rules. */
export const strictEventStrategy = strategyOf<Event>({
  ...rules,
  checkCreate: checkStrictCreate,
  checkUpdate: checkStrictUpdate,
});

function firstSeen(event: Event, nowMs: number): string {
  return since(event.firstTimestamp ?? event.eventTime, nowMs);
}

function lastSeen(event: Event, nowMs: number): string {
  if (event.series !== undefined) return since(event.series.lastObservedTime, nowMs);
  return event.lastTimestamp ? since(event.lastTimestamp, nowMs) : firstSeen(event, nowMs);
}

function count(event: Event): number {
  return event.series === undefined ? event.count || 1 : (event.series.count ?? 0);
}

function target(event: Event): string {
  const kind = (event.involvedObject?.kind ?? '').toLowerCase();
  return event.involvedObject?.name ? `${kind}/${event.involvedObject.name}` : kind;
}

function source(event: Event): string {
  const component = event.source?.component || (event.reportingComponent ?? '');
  const host = event.source?.host || (event.reportingInstance ?? '');
  return host === '' ? component : `${component}, ${host}`;
}
