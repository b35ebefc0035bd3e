// The lines that upstream's controllers log at the default verbosity, for decisions that leave no lasting trace in the
// API. The words and the names of the fields are those of pkg/controller.
import { resources, StatusError } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { afterEach, expect, it } from 'vitest';
import { deployment, job } from './testing/objects.ts';
import { World, type WorldSettings } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const HOUR_MS = 3_600_000;
const STATUS = { subresource: 'status' };
const named = (name: string) => ({ name, namespace: 'ns' });
const inMs = (ms: number) => rfc3339(world.clock.now() + ms);
const logged = (msg: string) => world.lines.filter((line) => line['msg'] === msg);

function start(controller: string, settings: Partial<WorldSettings> = {}): void {
  world = new World({ controllers: [controller], ...settings });
  world.kubeletsRun = false;
}

function createPod(name: string, nodeName: string, status: object) {
  const metadata = { ...named(name), labels: { app: 'web' } };
  return world.client.create(resources.pods, { metadata, spec: { containers: [], nodeName }, status });
}

it('the pod garbage collector names each pod that it deletes', async () => {
  start('pod-garbage-collector-controller', { options: { terminatedPodGcThreshold: 1 } });
  await world.addNode('here');
  await createPod('orphan', 'gone', { phase: 'Running' });
  await createPod('evicted', 'here', { phase: 'Failed', reason: 'Evicted' });
  await createPod('done', 'here', { phase: 'Succeeded' });
  await world.run(70_000, 1_000);
  expect(world.lines.filter(({ msg }) => !/^(starting controller|listed)/.test(msg))).toEqual([
    { msg: 'Garbage collecting pods', numPods: 1 },
    { msg: 'PodGC is force deleting Pod', pod: 'ns/evicted' },
    { msg: 'PodGC is force deleting Pod', pod: 'ns/orphan' },
    { msg: 'Forced deletion of orphaned Pod succeeded', pod: 'ns/orphan' },
  ]);
});

it.each([
  [99, []],
  [102, [{ cronjob: 'ns/hourly' }]],
])('a CronJob has missed its starts for %i hours', async (hours, lines) => {
  start('cronjob-controller');
  const spec = { schedule: '0 * * * *', jobTemplate: { spec: job().spec } };
  const status = { lastScheduleTime: inMs(-hours * HOUR_MS) };
  await world.client.create(resources.cronjobs, { metadata: named('hourly'), spec, status });
  await world.run(100);
  expect(world.api.list(resources.jobs)).toHaveLength(1);
  expect(logged('too many missed times')).toMatchObject(lines);
});

it("the node controller logs each change of a zone's state", async () => {
  start('node-lifecycle-controller');
  for (const name of ['a', 'b', 'c', 'd']) {
    await world.addNode(name);
  }
  await world.run(6_000, 1_000);
  for (const name of ['a', 'b', 'c']) {
    await world.client.patch(
      resources.nodes,
      name,
      { status: { conditions: [{ type: 'Ready', status: 'False' }] } },
      STATUS,
    );
  }
  await world.run(12_000, 1_000);
  expect(logged('Controller detected that zone is now in new state')).toMatchObject([
    { newState: 'Normal' },
    { newState: 'PartialDisruption' },
  ]);
  expect(logged('Missing timestamp for Node. Assuming now as a timestamp')).toHaveLength(4);
});

it('a node gets its pod CIDR', async () => {
  start('node-ipam-controller');
  await world.addNode('a');
  await world.run(100);
  expect(logged('Set node PodCIDR')).toMatchObject([{ node: 'a', podCIDRs: ['10.244.0.0/24'] }]);
});

it('an old certificate request is deleted', async () => {
  start('certificatesigningrequest-cleaner-controller');
  const status = { conditions: [{ type: 'Denied', status: 'True', lastUpdateTime: inMs(-2 * HOUR_MS) }] };
  const request = { metadata: { name: 'old' }, spec: { request: '', signerName: 'a' }, status };
  await world.client.create(resources.certificatesigningrequests, request);
  await world.run(HOUR_MS + 60_000, 60_000);
  const message = 'Cleaning CSR as it is more than deniedExpiration duration old and denied.';
  expect(logged(message)).toMatchObject([{ csr: 'old' }]);
});

it.each([
  [HOUR_MS, 1],
  [0, 0],
])('a Job with a TTL has finished %i ms from now', async (ms, count) => {
  start('ttl-after-finished-controller');
  const status = { conditions: [{ type: 'Complete', status: 'True', lastTransitionTime: inMs(ms) }] };
  await world.client.create(resources.jobs, { ...job({ ttlSecondsAfterFinished: 60 }), status });
  await world.run(100);
  expect(world.lines.filter(({ msg }) => /Found Job finished in the future/.test(msg))).toHaveLength(count);
});

it('a pod gets no endpoint, since its node is gone', async () => {
  start('endpointslice-controller');
  await world.addNode('here');
  await createPod('served', 'here', { phase: 'Running', podIP: '10.244.0.1' });
  await createPod('left-out', 'gone', { phase: 'Running', podIP: '10.244.1.1' });
  await createPod('unscheduled', '', { phase: 'Pending' });
  await world.client.create(resources.services, { metadata: named('web'), spec: { selector: { app: 'web' } } });
  await world.run(100);
  const pods = logged('skipping Pod for Service, Node not found').map(({ pod }) => pod);
  expect(new Set(pods)).toEqual(new Set(['ns/left-out']));
});

it("a Service's label is left out of its slices", async () => {
  start('endpointslice-controller');
  const metadata = { ...named('web'), labels: { team: 'a', 'kubernetes.io/service-name': 'other' } };
  await world.client.create(resources.services, { metadata, spec: { selector: { app: 'web' } } });
  await world.run(100);
  const labels = logged('Service using reserved endpoint slices label').map(({ skipping }) => skipping);
  expect(new Set(labels)).toEqual(new Set(['kubernetes.io/service-name']));
});

it.each([
  ['resourcequota-controller', resources.resourcequotas, { msg: 'Resource quota has been deleted', key: 'ns/a' }],
  ['statefulset-controller', resources.statefulsets, { msg: 'StatefulSet has been deleted', key: 'ns/a' }],
  [
    'horizontal-pod-autoscaler-controller',
    resources.horizontalpodautoscalers,
    { msg: 'Horizontal Pod Autoscaler has been deleted', HPA: 'ns/a' },
  ],
])('%s logs the deletion of its object', async (controller, resource, line) => {
  start(controller);
  await world.run(100);
  await world.client.create(resource, { metadata: named('a') });
  await world.client.delete(resource, 'a', { namespace: 'ns' });
  await world.run(100);
  expect(logged(line.msg)).toEqual([line]);
});

it.each([
  ['NamespaceTerminating', false],
  ['Other', true],
])(
  'a ReplicaSet is refused for the cause %s; the Deployment logs that and tries again: %s',
  async (reason, isLogged) => {
    start('deployment-controller');
    let attempts = 0;
    world.send = (request) => {
      if (request.method !== 'POST' || !request.path.endsWith('/replicasets')) {
        return world.api.request(request);
      }
      attempts++;
      return Promise.reject(new StatusError({ status: 'Failure', code: 403, details: { causes: [{ reason }] } }));
    };
    await world.client.create(resources.deployments, deployment('a'));
    await world.run(1_000);
    expect(logged('Error syncing deployment').length > 0).toBe(isLogged);
    expect(attempts > 1).toBe(isLogged);
  },
);
