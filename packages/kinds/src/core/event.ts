// Upstream: pkg/registry/core/event/strategy.go.
import type { Event } from '@wherry/api';
import { since } from '@wherry/formats';
import { text, wide } from '../strategy/columns.ts';
import { defineStrategy, type StrategyOptions } from '../strategy/define.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';
import { validateEvent, validateStrictCreate, validateStrictUpdate } from './event-validation.ts';

type Involved = Event['involvedObject'];

function involved(field: keyof Involved): (event: Event) => string {
  return (event) => event.involvedObject?.[field] ?? '';
}

const involvedFields = ['kind', 'namespace', 'name', 'uid', 'apiVersion', 'resourceVersion', 'fieldPath'] as const;

/** The field selectors of both groups: `involvedObject` in core/v1 is `regarding` in events.k8s.io/v1. */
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

const common: StrategyOptions<Event> = {
  allowCreateOnUpdate: true,
  defaultDeletion: 'always background',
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

/** The strategy for core/v1, where validation stays lenient for old clients. */
export const eventStrategy = defineStrategy<Event>({
  ...common,
  validateName: asPrefix(pathSegment),
  allowUnqualifiedFinalizers: true,
  validateObject: (errors, event) => validateEvent(errors, event, 'reportingComponent'),
});

/** The strategy for events.k8s.io/v1: the same stored objects, with stricter validation. */
export const strictEventStrategy = defineStrategy<Event>({
  ...common,
  validateObject: (errors, event) => validateEvent(errors, event, 'reportingController'),
  validateCreate: validateStrictCreate,
  validateChange: validateStrictUpdate,
});

function firstSeen(event: Event, nowMs: number): string {
  return since(event.firstTimestamp ?? event.eventTime, nowMs);
}

function lastSeen(event: Event, nowMs: number): string {
  if (event.series !== undefined) {
    return since(event.series.lastObservedTime, nowMs);
  }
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
