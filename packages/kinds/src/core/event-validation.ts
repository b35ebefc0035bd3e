import type { Event } from '@wherry/api';
import { checkImmutable, checkName, checkQualifiedName, checkRequired } from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { type Findings, invalid, required } from '../validation/errors.ts';
import { dns1123Subdomain } from '../validation/names.ts';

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

/** What holds for all events. Those with an `eventTime` come from newer recorders and must be complete. */
export function checkEvent(findings: Findings, event: Event): void {
  const namespace = event.metadata?.namespace ?? '';
  if (!isWhereItBelongs(event, namespace)) {
    const involved = event.involvedObject?.namespace ?? '';
    findings.push(invalid('involvedObject.namespace', involved, 'does not match event.namespace'));
  }
  if (event.eventTime) checkReport(findings, event);
  checkName(findings, dns1123Subdomain, namespace, 'namespace');
}

/** An event lives where its object does; those of cluster-wide objects live in `default`. */
function isWhereItBelongs(event: Event, namespace: string): boolean {
  const involved = event.involvedObject?.namespace ?? '';
  if (event.eventTime) return involved !== '' || namespace === 'default' || namespace === 'kube-system';
  return involved === '' ? namespace === '' || namespace === 'default' : namespace === involved;
}

function checkReport(findings: Findings, event: Event): void {
  const controller = event.reportingComponent ?? '';
  checkRequired(findings, controller, 'reportingController');
  checkQualifiedName(findings, controller, 'reportingController');
  for (const field of ['reportingInstance', 'action', 'reason', 'message'] as const) {
    const value = event[field] ?? '';
    if (field !== 'message') checkRequired(findings, value, field);
    if (value.length > lengthsMax[field]) {
      findings.push(invalid(field, '', `can have at most ${lengthsMax[field]} characters`));
    }
  }
}

export function checkStrictCreate(findings: Findings, event: Event): void {
  checkSeries(findings, event);
  if (!event.eventTime) findings.push(required('eventTime', ''));
  if (event.type !== 'Normal' && event.type !== 'Warning') {
    findings.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`));
  }
  const { component = '', host = '' } = event.source ?? {};
  const former = {
    firstTimestamp: Boolean(event.firstTimestamp),
    lastTimestamp: Boolean(event.lastTimestamp),
    count: (event.count ?? 0) !== 0,
    source: component !== '' || host !== '',
  };
  for (const [field, isSet] of Object.entries(former)) {
    if (isSet) findings.push(invalid(field, '', 'needs to be unset'));
  }
}

export function checkStrictUpdate(findings: Findings, next: Event, old: Event): void {
  if (!semanticEqual(next.series, old.series)) checkSeries(findings, next);
  for (const field of immutable) checkImmutable(findings, next[field] ?? '', old[field] ?? '', field);
  checkImmutable(findings, next.related ?? null, old.related ?? null, 'related');
  checkImmutable(findings, next.reportingComponent ?? '', old.reportingComponent ?? '', 'reportingController');
  checkImmutable(findings, next.reportingInstance ?? '', old.reportingInstance ?? '', 'reportingInstance');
}

function checkSeries(findings: Findings, { series }: Event): void {
  if (series === undefined) return;
  if ((series.count ?? 0) < 2) findings.push(invalid('series.count', '', 'should be at least 2'));
  if (!series.lastObservedTime) findings.push(required('series.lastObservedTime', ''));
}
