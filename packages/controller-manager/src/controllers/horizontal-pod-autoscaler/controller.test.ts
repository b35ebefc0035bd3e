import { type MetricSpec, type MetricStatus, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { deployment } from '../../testing/objects.ts';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

const custom = '/apis/custom.metrics.k8s.io/v1beta2/namespaces/ns';
const hits = { name: 'hits', selector: { matchLabels: { verb: 'GET' } } };
const service = { apiVersion: 'v1', kind: 'Service', name: 'web' };
const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', name: 'main' };

/** Metrics for every pod. The sidecar uses a tenth of the CPU of the main container. */
const usages = () => ({
  items: world.api.list(resources.pods).map(({ metadata }) => ({
    metadata: { name: metadata?.name },
    timestamp: new Date(world.clock.now()).toISOString(),
    window: '1s',
    containers: [
      { name: 'c', usage: { cpu: '800m' } },
      { name: 'proxy', usage: { cpu: '80m' } },
    ],
  })),
});
const hitsOfPods = () => ({
  items: world.api
    .list(resources.pods)
    .map(({ metadata }) => ({ describedObject: { name: metadata?.name }, value: '30' })),
});
const one = (value: string) => () => ({ items: [{ describedObject: { name: 'x' }, value }] });

it.each<[string, MetricSpec, string, () => object, string, number, Partial<MetricStatus>]>([
  [
    'a resource of whole pods',
    { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 40 } } },
    '/apis/metrics.k8s.io/v1beta1/namespaces/ns/pods',
    usages,
    'labelSelector=app=web',
    3,
    { resource: { name: 'cpu', current: { averageUtilization: 58, averageValue: '880m' } } },
  ],
  [
    'a resource of one container',
    {
      type: 'ContainerResource',
      containerResource: { name: 'cpu', container: 'c', target: { type: 'Utilization', averageUtilization: 40 } },
    },
    '/apis/metrics.k8s.io/v1beta1/namespaces/ns/pods',
    usages,
    'labelSelector=app=web',
    4,
    { containerResource: { name: 'cpu', container: 'c', current: { averageUtilization: 80, averageValue: '800m' } } },
  ],
  [
    'a metric of pods',
    { type: 'Pods', pods: { metric: hits, target: { type: 'AverageValue', averageValue: '20' } } },
    `${custom}/pods/*/hits`,
    hitsOfPods,
    'labelSelector=app=web&metricLabelSelector=verb=GET',
    3,
    { pods: { metric: hits, current: { averageValue: '30' } } },
  ],
  [
    'a metric of an object',
    { type: 'Object', object: { metric: hits, describedObject: service, target: { type: 'Value', value: '50' } } },
    `${custom}/services/web/hits`,
    one('100'),
    'metricLabelSelector=verb=GET',
    4,
    { object: { metric: hits, describedObject: service, current: { value: '100' } } },
  ],
  [
    'a metric of an object of a group, shared out',
    {
      type: 'Object',
      object: { metric: hits, describedObject: ingress, target: { type: 'AverageValue', averageValue: '40' } },
    },
    `${custom}/ingresses.networking.k8s.io/main/hits`,
    one('100'),
    'metricLabelSelector=verb=GET',
    3,
    { object: { metric: hits, describedObject: ingress, current: { averageValue: '50' } } },
  ],
  [
    'a metric from outside, all its values together',
    { type: 'External', external: { metric: hits, target: { type: 'AverageValue', averageValue: '20' } } },
    '/apis/external.metrics.k8s.io/v1beta1/namespaces/ns/hits',
    () => ({ items: [{ value: '20' }, { value: '40' }] }),
    'labelSelector=verb=GET',
    3,
    { external: { metric: hits, current: { averageValue: '30' } } },
  ],
])('scales by %s', async (_, metric, path, answer, asked, replicas, current) => {
  world = new World('deployment-controller', 'replicaset-controller', 'horizontal-pod-autoscaler-controller');
  const queries = new Set<string>();
  world.api.extensions.set(path, (query) => {
    queries.add(decodeURIComponent(String(query)));
    return answer();
  });
  const web = deployment('v1', 2);
  const containers = [
    { name: 'c', resources: { requests: { cpu: '1' } } },
    { name: 'proxy', resources: { requests: { cpu: '500m' } } },
  ];
  const template = { ...web.spec?.template, spec: { containers } };
  await world.client.create(resources.deployments, { ...web, spec: { selector: {}, ...web.spec, template } });
  await world.run(5_000);
  await world.client.create(resources.horizontalpodautoscalers, {
    metadata: { name: 'web', namespace: 'ns' },
    spec: {
      minReplicas: 1,
      maxReplicas: 9,
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      metrics: [metric],
    },
  });
  await world.run(1_000, 1_000);
  expect([...queries]).toEqual([asked]);
  expect(world.api.list(resources.deployments)[0]?.spec?.replicas).toBe(replicas);
  const [{ status } = {}] = world.api.list(resources.horizontalpodautoscalers);
  expect(status?.currentMetrics).toEqual([{ type: metric.type, ...current }]);
  expect(status?.conditions?.map(({ type, reason }) => `${type} ${reason}`)).toContain('AbleToScale SucceededRescale');
});

const value = { type: 'Value', value: '1' };
const average = { type: 'AverageValue', averageValue: '1' };
const noObject = 'unable to get metric hits on Service ns/web: unable to fetch metrics from custom metrics API';
const selector = { matchLabels: { b: '1', a: '2' }, matchExpressions: [{ key: 'c', operator: 'Exists' }] };

it.each<[MetricSpec, string]>([
  [
    { type: 'Object', object: { metric: hits, describedObject: service, target: average } },
    `failed to get object metric value: failed to get hits object metric: ${noObject}: the custom metrics API server returned 0 results when we asked for exactly one`,
  ],
  [
    { type: 'Object', object: { metric: hits, describedObject: { ...service, kind: 'Absent' }, target: value } },
    'to resource: no matches for kind "Absent" in group ""',
  ],
  [
    { type: 'External', external: { metric: { name: 'hits', selector }, target: value } },
    'failed to get external metric hits: unable to get external metric ns/hits/&LabelSelector{MatchLabels:map[string]string{a: 2,b: 1,},MatchExpressions:[]LabelSelectorRequirement{LabelSelectorRequirement{Key:c,Operator:Exists,Values:[],},},}',
  ],
  [
    { type: 'ContainerResource', containerResource: { name: 'cpu', container: 'side', target: average } },
    'failed to get side container metric value: failed to get cpu usage',
  ],
])('reports failed metric %# as upstream does', async (metric, message) => {
  world = new World('horizontal-pod-autoscaler-controller');
  world.api.extensions.set(`${custom}/services/web/hits`, () => ({ items: [] }));
  await world.client.create(resources.deployments, deployment('v1', 2));
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  await world.client.create(resources.horizontalpodautoscalers, {
    metadata: { name: 'web', namespace: 'ns' },
    spec: { maxReplicas: 9, scaleTargetRef, metrics: [metric] },
  });
  await world.run(16_000, 1_000);
  const event = world.api.list(resources.events).find(({ reason }) => reason === 'FailedComputeMetricsReplicas');
  expect(event?.message).toContain(message);
});
