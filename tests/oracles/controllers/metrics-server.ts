import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { labelsMatch, parseLabelSelector } from '@wherry/api';
import { eventually } from '../../harness/eventually.ts';
import { at, type Item } from './objects.ts';
import type { Side } from './side.ts';

/** Annotation of a pod, as JSON: the usage of each container. A pod without it has no metrics. */
export const USAGE = 'oracle/usage';
/**
 * Annotation of a pod: the window of its metrics.
 * @default 0s
 */
export const WINDOW = 'oracle/window';
/**
 * Name of the ConfigMap with a namespace's custom and external metrics. A key is `<metric>`, whose values are separated by
 * spaces, or `<metric>.<pod>`. In a namespace without it, every request fails as if no metrics API were installed.
 */
export const METRICS = 'metrics';

const apis = { 'metrics.k8s.io': 'v1beta1', 'custom.metrics.k8s.io': 'v1beta2', 'external.metrics.k8s.io': 'v1beta1' };

/** Serves the three metrics APIs on loopback from a side's objects, and registers them with its API server. */
export async function startMetricsServer(side: Side): Promise<() => void> {
  const server = createServer(side.credentials(), (request, response) => {
    const body = respond(side, new URL(request.url ?? '', 'https://localhost'));
    if (body === undefined) {
      response.writeHead(404).end();
    } else {
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    }
  });
  // A request that meets the closing of an idle connection fails, and an autoscaler reports that.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const service = { namespace: 'default', name: 'metrics', port: (server.address() as AddressInfo).port };
  await side.send('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: service.name },
    spec: { type: 'ExternalName', externalName: '127.0.0.1' },
  });
  const path = '/apis/apiregistration.k8s.io/v1/apiservices';
  for (const [group, version] of Object.entries(apis)) {
    const spec = {
      group,
      version,
      service,
      insecureSkipTLSVerify: true,
      groupPriorityMinimum: 100,
      versionPriority: 1,
    };
    await side.send('POST', path, { metadata: { name: `${version}.${group}` }, spec });
    await eventually(`${group} is available`, () => side.send('GET', `/apis/${group}/${version}`));
  }
  return () => server.close().closeAllConnections();
}

/** @returns undefined for 404 */
function respond(side: Side, url: URL): object | undefined {
  const [, root, group, version, , namespace, ...rest] = url.pathname.split('/').map(decodeURIComponent);
  const apiVersion = `${group}/${version}`;
  if (root !== 'apis') {
    return undefined;
  }
  if (namespace === undefined) {
    const resources = [{ name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs: ['get'] }];
    return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: apiVersion, resources };
  }
  const objects = [...side.contents(namespace).present.values()];
  const script = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === METRICS);
  if (script === undefined) {
    return undefined;
  }
  const data = at<Record<string, string>>(script, 'data') ?? {};
  const selector = parseLabelSelector(url.searchParams.get('labelSelector') ?? '');
  const pods = objects.filter(({ kind, metadata }) => kind === 'Pod' && labelsMatch(selector, metadata.labels));
  const timestamp = new Date().toISOString();
  const list = (kind: string, items: readonly object[]) => ({ kind, apiVersion, metadata: {}, items });
  if (group === 'metrics.k8s.io') {
    return list('PodMetricsList', pods.flatMap(podMetrics));
  }
  const name = rest.at(-1) ?? '';
  if (name === 'unserved') {
    return undefined;
  }
  const values = (key: string) => data[key]?.split(' ') ?? [];
  if (group === 'external.metrics.k8s.io') {
    const items = values(name).map((value) => ({ metricName: name, timestamp, value }));
    return list('ExternalMetricValueList', items);
  }
  const described = rest[1] === '*' ? pods.map(({ metadata }) => metadata.name) : [rest[1]];
  const items = described.flatMap((object) =>
    values(rest[1] === '*' ? `${name}.${object}` : name).map((value) => ({
      describedObject: { name: object, namespace },
      metric: { name },
      timestamp,
      value,
    })),
  );
  return list('MetricValueList', items);
}

function podMetrics({ metadata: { name, namespace, annotations = {} } }: Item): readonly object[] {
  const text = annotations[USAGE];
  if (text === undefined) {
    return [];
  }
  const containers = Object.entries(JSON.parse(text)).map(([container, usage]) => ({ name: container, usage }));
  const timestamp = new Date().toISOString();
  return [{ metadata: { name, namespace }, timestamp, window: annotations[WINDOW] ?? '0s', containers }];
}
