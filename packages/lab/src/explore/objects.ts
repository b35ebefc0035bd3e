// The objects of generated experiments. A node has four CPUs and 8 GiB of memory.
import type { ApiObject, Pod } from '@wherry/api';
import { OUTCOME, type Outcome } from '../models/history/objects.ts';

export type PodSpec = NonNullable<Pod['spec']>;
export type Container = PodSpec['containers'][number];

export const HOSTNAME = 'kubernetes.io/hostname';

/** This container answers on port 8080, and keeps running for five seconds after SIGTERM. */
export const server = (version = 1): Container => ({ name: 'app', image: `wherry/echo:${version}` });
/** This container ignores SIGTERM, and fails at once if `time` is not a number. */
export const sleeper = (time: string, version = 1): Container => ({ ...server(version), command: ['sleep', time] });
export const needing = (cpu: string): Container => ({ ...server(), resources: { requests: { cpu } } });
export const failingProbe = { httpGet: { port: 81 }, periodSeconds: 1 };

export const apiObject = (apiVersion: string, kind: string, metadata: object, rest: object = {}): ApiObject => ({
  apiVersion,
  kind,
  metadata,
  ...rest,
});

export function template(
  app: string,
  outcome: Outcome,
  spec: PodSpec,
): { readonly metadata: object; readonly spec: PodSpec } {
  return {
    metadata: { labels: { app }, annotations: { [OUTCOME]: outcome } },
    spec: { terminationGracePeriodSeconds: 3, ...spec },
  };
}

export function pod(name: string, app: string, outcome: Outcome, podSpec: PodSpec, more: object = {}): ApiObject {
  const { metadata, spec } = template(app, outcome, podSpec);
  return apiObject('v1', 'Pod', { name, ...metadata, ...more }, { spec });
}

/** @param path the name, or `namespace/name` */
export function workload(
  kind: string,
  path: string,
  spec: object,
  podSpec: PodSpec,
  outcome: Outcome = 'ready',
): ApiObject {
  const [name = '', namespace] = path.split('/').reverse();
  const selector = { matchLabels: { app: name } };
  const metadata = namespace === undefined ? { name } : { name, namespace };
  return apiObject('apps/v1', kind, metadata, {
    spec: { ...spec, selector, template: template(name, outcome, podSpec) },
  });
}

export const service = (name: string, type = 'ClusterIP', targetPort: number | string = 8080): ApiObject =>
  apiObject(
    'v1',
    'Service',
    { name },
    { spec: { type, selector: { app: name }, ports: [{ port: 8080, targetPort }] } },
  );

export const widgetDefinition = apiObject(
  'apiextensions.k8s.io/v1',
  'CustomResourceDefinition',
  { name: 'widgets.example.com' },
  {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'widgets', kind: 'Widget' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  },
);

export const apartFrom = (app: string): NonNullable<PodSpec['affinity']> => ({
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: HOSTNAME, labelSelector: { matchLabels: { app } } },
    ],
  },
});
