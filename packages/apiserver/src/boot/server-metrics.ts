import { type APIService, resources } from '@wherry/api';
import { type Metrics, metricAtScrape, registerBuildInfo, type VersionInfo } from '@wherry/daemon';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { ResourceCache } from '../cache/resource-cache.ts';
import type { KindTable } from '../resources/served-kind.ts';

export interface ServerMetricsSources {
  readonly kinds: KindTable;
  readonly reader: ObjectReader;
  readonly version: VersionInfo;
}

/** Registers the metrics about the server itself: build info, object counts and APIService availability. */
export function registerServerMetrics(metrics: Metrics, { kinds, reader, version }: ServerMetricsSources): void {
  registerBuildInfo(metrics, version);
  registerObjectCounts(metrics, kinds);
  registerApiServices(metrics, reader);
  countByResource(metrics, kinds, {
    name: 'apiserver_storage_decode_errors_total',
    help: 'Stored values that could not be decoded',
    countOf: ({ decodeErrors }) => decodeErrors,
  });
  countByResource(metrics, kinds, {
    name: 'apiserver_watch_cache_initialization_errors_total',
    help: 'Lists that failed to fill a watch cache',
    countOf: ({ fillFailures }) => fillFailures,
  });
}

interface CacheCounter {
  readonly name: string;
  readonly help: string;
  countOf(cache: ResourceCache): number;
}

function countByResource(metrics: Metrics, kinds: KindTable, { name, help, countOf }: CacheCounter): void {
  metricAtScrape(metrics, 'counter', name, help, () => {
    const stored = new Set([...kinds.all()].flatMap(({ storedKind }) => storedKind ?? []));
    const series = [...stored].map(({ group, resource, cache }) => ({
      labels: { group, resource },
      value: countOf(cache),
    }));
    return series.filter(({ value }) => value > 0);
  });
}

function registerObjectCounts(metrics: Metrics, kinds: KindTable): void {
  const legacy = metrics.gauge(
    'apiserver_storage_objects',
    'Stored objects of each resource; newer dashboards ask for apiserver_resource_objects',
    ['resource'],
  );
  const objects = metrics.gauge('apiserver_resource_objects', 'Stored objects of each resource', ['group', 'resource']);
  const sizes = metrics.gauge('apiserver_resource_size_estimate_bytes', 'Size of the stored objects of each resource', [
    'group',
    'resource',
  ]);
  Object.assign(legacy, {
    collect: () => {
      // Drops the series of deleted CustomResourceDefinitions.
      for (const gauge of [legacy, objects, sizes]) {
        gauge.reset();
      }
      for (const { storedKind } of kinds.all()) {
        if (storedKind === undefined) {
          continue;
        }
        const { group, resource, cache } = storedKind;
        legacy.set({ resource: group === '' ? resource : `${resource}.${group}` }, cache.count);
        objects.set({ group, resource }, cache.count);
        sizes.set({ group, resource }, cache.sizeBytes);
      }
    },
  });
}

function registerApiServices(metrics: Metrics, reader: ObjectReader): void {
  const unavailable = metrics.gauge(
    'aggregator_unavailable_apiservice',
    'Gauge of APIServices which are marked as unavailable broken down by APIService name.',
    ['name'],
  );
  const outages = metrics.counter(
    'aggregator_unavailable_apiservice_total',
    'Counter of APIServices which are marked as unavailable broken down by APIService name and reason.',
    ['name', 'reason'],
  );
  Object.assign(unavailable, {
    collect: () => {
      unavailable.reset();
      for (const service of reader.all(resources.apiservices)) {
        unavailable.set({ name: service.metadata.name }, availability(service)?.status === 'False' ? 1 : 0);
      }
    },
  });
  reader.onChange(resources.apiservices, ({ current, previous }) => {
    const now = availability(current?.object());
    if (now?.status !== 'False' || availability(previous?.object())?.status === 'False') {
      return;
    }
    outages.inc({ name: current?.name ?? '', reason: now.reason ?? '' });
  });
}

function availability(service: APIService | undefined) {
  return service?.status?.conditions?.find(({ type }) => type === 'Available');
}
