// Upstream's waits in the controllers of workloads, with and without the mitigation `prompt-controllers`.
import { conflict, internalError, type Pod, resources } from '@wherry/api';
import type { Mitigation } from '@wherry/daemon';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Options } from './runtime/options.ts';
import { isFinished } from './status/job.ts';
import { deployment, job } from './testing/objects.ts';
import { World } from './testing/world.ts';

const UPSTREAM: readonly Mitigation[] = [];
const PROMPT: readonly Mitigation[] = ['prompt-controllers'];
const STEP_MS = 100;
const CONFLICT = conflict(resources.deployments, 'web', 'the object has been modified');
const inNamespace = { namespace: 'ns' };

function start(controllers: readonly string[], mitigations: readonly Mitigation[], options: Partial<Options> = {}) {
  const world = new World({ controllers, mitigations, options });
  onTestFinished(() => world.close());
  return world;
}

/** The time until the condition holds, in whole seconds. */
async function secondsUntil(world: World, holds: () => boolean): Promise<number> {
  let ms = 0;
  for (; !holds() && ms < 100_000; ms += STEP_MS) {
    await world.run(STEP_MS);
  }
  return Math.round(ms / 1000);
}

const podsOf = (world: World) => world.api.list(resources.pods);
const nameOf = (pod: Pod | undefined) => pod?.metadata?.name ?? '';
const reasonsOf = (world: World) => [...new Set(world.waits.map(({ reason }) => reason))];

describe('a Job', () => {
  it.each([
    [UPSTREAM, 4, ['the Job collected the changes of its pods']],
    [PROMPT, 0, []],
  ])('with %j runs four short pods in %i s', async (mitigations, seconds, reasons) => {
    const world = start(['job-controller'], mitigations);
    world.outcome = () => ({ phase: 'Succeeded', ready: false });
    await world.client.create(resources.jobs, job({ parallelism: 1, completions: 4 }));
    expect(await secondsUntil(world, () => world.api.list(resources.jobs).every(isFinished))).toBe(seconds);
    expect(world.api.list(resources.jobs)[0]?.status?.succeeded).toBe(4);
    expect(reasonsOf(world)).toEqual(reasons);
  });

  it.each([
    [UPSTREAM, 9],
    [PROMPT, 9],
  ])('with %j replaces a pod that is deleted at the age of a second after %i s', async (mitigations, seconds) => {
    const world = start(['job-controller'], mitigations);
    await world.client.create(resources.jobs, job({ parallelism: 1, completions: 1 }));
    await world.run(1_900);
    const first = nameOf(podsOf(world)[0]);
    await world.client.delete(resources.pods, first, { ...inNamespace, gracePeriodSeconds: 0 });
    expect(await secondsUntil(world, () => podsOf(world).some((pod) => nameOf(pod) !== first))).toBe(seconds);
  });
});

describe('a DaemonSet', () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c' }] } };
  const agent = (minReadySeconds: number) => ({
    metadata: { name: 'agent', namespace: 'ns' },
    spec: { selector: { matchLabels: { app: 'a' } }, template, minReadySeconds },
  });

  it.each([
    [UPSTREAM, 18],
    [PROMPT, 18],
  ])('with %j counts a pod that follows another by 2 s as available after %i s', async (mitigations, seconds) => {
    const world = start(['daemonset-controller'], mitigations);
    await world.addNode('first');
    await world.client.create(resources.daemonsets, agent(10));
    await world.run(2_000);
    await world.addNode('second');
    const areAvailable = () => world.api.list(resources.daemonsets)[0]?.status?.numberAvailable === 2;
    expect(await secondsUntil(world, areAvailable)).toBe(seconds);
  });

  it.each([
    [UPSTREAM, 4],
    [PROMPT, 4],
  ])('with %j keeps a pod that fails 3 s into a back-off of 4 s for %i s', async (mitigations, seconds) => {
    const world = start(['daemonset-controller'], mitigations);
    await world.addNode('node');
    await world.client.create(resources.daemonsets, agent(0));
    const keptSeconds: number[] = [];
    for (let failure = 0; failure < 4; failure++) {
      await world.run(3_000);
      const name = nameOf(podsOf(world)[0]);
      const failed = { status: { phase: 'Failed' } };
      await world.client.patch(resources.pods, name, failed, { ...inNamespace, subresource: 'status' });
      keptSeconds.push(await secondsUntil(world, () => podsOf(world).some((pod) => nameOf(pod) !== name)));
    }
    expect(keptSeconds).toEqual([0, 0, 0, seconds]);
  });
});

async function createAutoscaled(world: World): Promise<void> {
  await world.client.create(resources.deployments, deployment('web', 1));
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const spec = { scaleTargetRef, minReplicas: 2, maxReplicas: 2 };
  await world.client.create(resources.horizontalpodautoscalers, { metadata: { name: 'web', namespace: 'ns' }, spec });
}

const isScaled = (world: World) => world.api.list(resources.deployments)[0]?.spec?.replicas === 2;

it('a new autoscaler acts at once', async () => {
  const world = start(['horizontal-pod-autoscaler-controller'], UPSTREAM);
  await createAutoscaled(world);
  expect(await secondsUntil(world, () => isScaled(world))).toBe(0);
});

it('an autoscaler repeats a scale that conflicts at once', async () => {
  const world = start(['horizontal-pod-autoscaler-controller'], UPSTREAM);
  let conflicts = 2;
  world.api.fail = (call) => (/^PUT deployments.*scale/.test(call) && conflicts-- > 0 ? CONFLICT : undefined);
  await createAutoscaled(world);
  expect(await secondsUntil(world, () => isScaled(world))).toBe(0);
  expect(conflicts).toBe(-1);
});

describe('a Service', () => {
  const slicesOf = (world: World) => world.api.list(resources.endpointslices);
  const endpointsOf = (world: World) => world.api.list(resources.endpoints)[0]?.subsets ?? [];

  async function startService(mitigations: readonly Mitigation[], endpoints: number, slices: number): Promise<World> {
    const batchPeriodsMs = { endpoints, slices, mirroredSlices: 0 };
    const world = start(['endpoints-controller', 'endpointslice-controller'], mitigations, { batchPeriodsMs });
    await world.addNode('node');
    const metadata = { name: 'web', namespace: 'ns', labels: { app: 'web' } };
    const spec = { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 80 }], ipFamilies: ['IPv4'] };
    await world.client.create(resources.services, { metadata, spec });
    await world.client.create(resources.pods, { metadata, spec: { containers: [{ name: 'c' }] } });
    await secondsUntil(world, () => endpointsOf(world).length > 0 && slicesOf(world)[0]?.endpoints?.length === 1);
    return world;
  }

  it.each([0, 50])('loses a pod after its batch periods, if responses take %i ms', async (responseDelayMs) => {
    const world = await startService(UPSTREAM, 3_000, 6_000);
    world.responseDelayMs = responseDelayMs;
    // The controller's own write must not begin a period.
    await world.client.patch(
      resources.services,
      'web',
      { spec: { ports: [{ port: 81, targetPort: 81 }] } },
      inNamespace,
    );
    await world.run(2_000);
    await world.client.delete(resources.pods, 'web', { ...inNamespace, gracePeriodSeconds: 0 });
    expect(await secondsUntil(world, () => endpointsOf(world).length === 0)).toBe(3);
    expect(await secondsUntil(world, () => (slicesOf(world)[0]?.endpoints ?? []).length === 0)).toBe(3);
    await world.run(1_000);
  });

  it.each([
    [UPSTREAM, 0, 1],
    [UPSTREAM, 5_000, 5],
    [PROMPT, 0, 0],
  ])('with %j and a period of %i ms gets a deleted slice back after %i s', async (mitigations, periodMs, seconds) => {
    const world = await startService(mitigations, 0, periodMs);
    await world.client.delete(resources.endpointslices, slicesOf(world)[0]?.metadata?.name ?? '', inNamespace);
    expect(await secondsUntil(world, () => slicesOf(world).length === 1)).toBe(seconds);
  });

  it.each([
    [UPSTREAM, 0],
    [PROMPT, 0],
  ])('with %j has %i subsets after its Endpoints were emptied', async (mitigations, subsets) => {
    const world = await startService(mitigations, 0, 0);
    await world.client.patch(resources.endpoints, 'web', { subsets: null }, inNamespace);
    await world.run(5_000);
    expect(endpointsOf(world)).toHaveLength(subsets);
  });
});

it.each([
  [UPSTREAM, 100],
  [['no-request-limit'] as const, 32],
])('with %j a ReplicaSet deletes %i of 100 pods side by side', async (mitigations, count) => {
  const world = start(['deployment-controller', 'replicaset-controller'], mitigations);
  world.kubeletsRun = false;
  await world.client.create(resources.deployments, deployment('web', 100));
  await world.run(1_000);
  let deletions = 0;
  world.send = async (request) => {
    if (request.method === 'DELETE') {
      deletions++;
      await world.clock.sleep(1_000);
    }
    return world.api.request(request);
  };
  await world.client.patch(resources.deployments, 'web', { spec: { replicas: 0 } }, inNamespace);
  await world.run(500);
  expect(deletions).toBe(count);
  await world.run(5_000);
});

it.each([
  ['replicaset-controller', 'POST pods', 'workload-retries'],
  ['job-controller', 'POST pods', 'job-retries'],
  ['serviceaccount-controller', 'POST serviceaccounts', 'work-queue-back-off'],
])('%s logs its back-off after a failed %s as %s', async (controller, failing, id) => {
  const world = start(['deployment-controller', controller], UPSTREAM);
  world.api.fail = (call) => (call.startsWith(failing) ? internalError('broken') : undefined);
  await world.client.create(resources.namespaces, { metadata: { name: 'ns' }, status: { phase: 'Active' } });
  await world.client.create(resources.deployments, deployment('web', 1));
  await world.client.create(resources.jobs, job({ parallelism: 1, completions: 1 }));
  await world.run(2_000);
  expect(new Set(world.waits.filter(({ kind }) => kind === 'retry').map((wait) => wait.id))).toEqual(new Set([id]));
});

it("a ReplicaSet's wait for its request limit is logged under its own declaration", async () => {
  const world = new World({
    controllers: ['deployment-controller', 'replicaset-controller'],
    limit: { qps: 20, burst: 30 },
  });
  onTestFinished(() => world.close());
  await world.client.create(resources.deployments, deployment('web', 100));
  await world.run(3_000);
  const queued = world.waits.filter(
    ({ kind, controller }) => kind === 'queue' && controller === 'replicaset-controller',
  );
  expect(new Set(queued.map(({ id }) => id))).toEqual(new Set(['replica-requests']));
});
