// Upstream: pkg/apis/core/validation/events.go.

import { type Event, resources } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import { validateImmutable, validateQualifiedName, validateRequired, validateWith } from '../validation/fields.ts';
import { dns1123Subdomain } from '../validation/names.ts';

const eventSchema = schemaOf(resources.events);

const lengthsMax = { reportingInstance: 128, action: 128, reason: 128, message: 1024 } as const;
const immutable = [
  'involvedObject',
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'reason',
  'type',
  'eventTime',
  'action',
] as const;

/** Applies to both API groups. An event with `eventTime` comes from the newer recorder, and needs its fields. */
export function validateEvent(errors: ErrorList, event: Event, reporterPath: string): void {
  const namespace = event.metadata?.namespace ?? '';
  if (!hasValidNamespace(event, namespace)) {
    const involved = event.involvedObject?.namespace ?? '';
    errors.push(invalid('involvedObject.namespace', involved, 'does not match event.namespace'));
  }
  if (event.eventTime) {
    validateReportingFields(errors, event, reporterPath);
  }
  validateWith(errors, dns1123Subdomain, namespace, 'namespace');
}

/** An event is in the namespace of its object; one about a cluster-scoped object is in `default`. */
function hasValidNamespace(event: Event, namespace: string): boolean {
  const involved = event.involvedObject?.namespace ?? '';
  if (event.eventTime) {
    return involved !== '' || namespace === 'default' || namespace === 'kube-system';
  }
  return involved === '' ? namespace === '' || namespace === 'default' : namespace === involved;
}

function validateReportingFields(errors: ErrorList, event: Event, reporterPath: string): void {
  const controller = event.reportingComponent ?? '';
  validateRequired(errors, controller, reporterPath);
  validateQualifiedName(errors, controller, reporterPath);
  for (const field of ['reportingInstance', 'action', 'reason', 'message'] as const) {
    const value = event[field] ?? '';
    if (field !== 'message') {
      validateRequired(errors, value, field);
    }
    if (utf8Length(value) > lengthsMax[field]) {
      errors.push(invalid(field, '', `can have at most ${lengthsMax[field]} characters`));
    }
  }
}

export function validateStrictCreate(errors: ErrorList, event: Event): void {
  validateSeries(errors, event);
  if (!event.eventTime) {
    errors.push(required('eventTime'));
  }
  if (event.type !== 'Normal' && event.type !== 'Warning') {
    errors.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`));
  }
  const { component = '', host = '' } = event.source ?? {};
  const deprecatedFields = {
    firstTimestamp: Boolean(event.firstTimestamp),
    lastTimestamp: Boolean(event.lastTimestamp),
    count: (event.count ?? 0) !== 0,
    source: component !== '' || host !== '',
  };
  for (const [field, isSet] of Object.entries(deprecatedFields)) {
    if (isSet) {
      errors.push(invalid(field, '', 'needs to be unset'));
    }
  }
}

export function validateStrictUpdate(errors: ErrorList, next: Event, old: Event): void {
  if (!eventSchema.field('series').equal(next.series, old.series)) {
    validateSeries(errors, next);
  }
  for (const field of immutable) {
    validateImmutable(errors, eventSchema.field(field), next[field] ?? '', old[field] ?? '', field);
  }
  validateImmutable(errors, eventSchema.field('related'), next.related ?? null, old.related ?? null, 'related');
  validateImmutable(
    errors,
    eventSchema.field('reportingComponent'),
    next.reportingComponent ?? '',
    old.reportingComponent ?? '',
    'reportingController',
  );
  validateImmutable(
    errors,
    eventSchema.field('reportingInstance'),
    next.reportingInstance ?? '',
    old.reportingInstance ?? '',
    'reportingInstance',
  );
}

function validateSeries(errors: ErrorList, { series }: Event): void {
  if (series === undefined) {
    return;
  }
  if ((series.count ?? 0) < 2) {
    errors.push(invalid('series.count', '', 'should be at least 2'));
  }
  if (!series.lastObservedTime) {
    errors.push(required('series.lastObservedTime'));
  }
}
