// Services that have lost all their endpoints, and namespaces that do not go.
import type { EndpointSlice, Namespace } from '@wherry/api';
import { ENTRY_SERVICE } from '../workloads/plan-load.ts';
import {
  type Finding,
  joinedWithin,
  keyOf,
  lasting,
  spanOf,
  totalMs,
  type Version,
  withoutDefault,
} from './finding.ts';
import type { OwnObjects } from './own-objects.ts';

/** An empty namespace takes 5 s to go, and its pods may take their grace period of 30 s. */
const TERMINATING_MS_MIN = 45_000;

const hasReady = ({ endpoints }: EndpointSlice): boolean =>
  (endpoints ?? []).some(({ conditions }) => conditions?.ready !== false);

export function lostEndpoints(own: OwnObjects): readonly Finding[] {
  const serviceOf = ({ object: { metadata } }: Version<EndpointSlice>) =>
    `Service ${metadata?.namespace}/${metadata?.labels?.['kubernetes.io/service-name']}`;
  const byService = Map.groupBy(own.of<EndpointSlice>('endpointslices').flat(), serviceOf);
  return [...byService].flatMap(([service, versions]): readonly Finding[] => {
    const periods = joinedWithin(withoutEndpoints(versions), own.main);
    const [first] = periods;
    if (first === undefined || service.endsWith(`/${ENTRY_SERVICE}`)) {
      return [];
    }
    const text = `${withoutDefault(service)} had no ready endpoint ${lasting(periods, own.main)}.`;
    return [{ kind: 'no-endpoint', text, ...spanOf(periods), object: keyOf('endpointslices', first.object) }];
  });
}

/** The times in which a Service had a slice and no ready endpoint, once it has had one. */
function withoutEndpoints(versions: readonly Version<EndpointSlice>[]): readonly Version<EndpointSlice>[] {
  const beginning = Map.groupBy(versions, ({ fromMs }) => fromMs);
  const timesMs = [...new Set(versions.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].sort((a, b) => a - b);
  const periods: Version<EndpointSlice>[] = [];
  let present: readonly Version<EndpointSlice>[] = [];
  let hasServed = false;
  for (const [index, fromMs] of timesMs.entries()) {
    present = [...present, ...(beginning.get(fromMs) ?? [])].filter(({ toMs }) => toMs > fromMs);
    const latest = present.at(-1);
    const serves = present.some(({ object }) => hasReady(object));
    hasServed = latest !== undefined && (hasServed || serves);
    if (latest !== undefined && hasServed && !serves) {
      periods.push({ object: latest.object, fromMs, toMs: timesMs[index + 1] ?? Infinity });
    }
  }
  return periods;
}

export function heldNamespaces(own: OwnObjects): readonly Finding[] {
  return own.of<Namespace>('namespaces').flatMap((versions): readonly Finding[] => {
    const terminating = versions.filter(({ object }) => object.metadata?.deletionTimestamp !== undefined);
    const periods = joinedWithin(terminating, own.main);
    const [first] = periods;
    if (first === undefined || totalMs(periods) < TERMINATING_MS_MIN) {
      return [];
    }
    const text = `Namespace ${first.object.metadata?.name} was Terminating ${lasting(periods, own.main)}.`;
    return [{ kind: 'terminating', text, ...spanOf(periods), object: keyOf('namespaces', first.object) }];
  });
}
