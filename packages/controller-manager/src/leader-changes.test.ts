import { type ApiObject, type Job, type Pod, resources, type StatefulSet } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { deployment, job } from './testing/objects.ts';
import { World } from './testing/world.ts';

// The leader is killed after its first write, then after its second, and so on until it survives the whole scenario.
// The response to its last write is lost each time. The next leader must reach the same final state.

interface Scenario {
  readonly controllers: readonly string[];
  readonly outcome?: World['outcome'];
  /** The user's action, after which the leader may be killed. */
  readonly act: (world: World) => Promise<unknown>;
  readonly before?: (world: World) => Promise<unknown>;
  readonly runMs: number;
  readonly end: (world: World) => unknown;
}

const image = ({ spec }: Pod): string => spec?.containers[0]?.image ?? '';
const scope = { namespace: 'ns' };

/** A status without the parts that differ between runs: times and random names. */
function settled(status: unknown): unknown {
  return JSON.parse(JSON.stringify(status), (key, value: unknown) => (/Time$/.test(key) ? undefined : value));
}

async function endAfter(
  scenario: Scenario,
  writes: number,
): Promise<{ readonly end: unknown; readonly died: boolean }> {
  const world = new World(...scenario.controllers);
  if (scenario.outcome !== undefined) {
    world.outcome = scenario.outcome;
  }
  try {
    await scenario.before?.(world);
    world.writesLeft = writes;
    await scenario.act(world);
    let died = false;
    for (let passedMs = 0; passedMs < scenario.runMs; passedMs += 200) {
      await world.run(200);
      if (world.writesLeft > 0) {
        continue;
      }
      died = true;
      await world.restart();
    }
    return { end: scenario.end(world), died };
  } finally {
    await world.close();
  }
}

const created = (world: World, resource: string): number =>
  world.api.writes.filter((write) => write === `POST ${resource}`).length;
const count = (objects: readonly ApiObject[]): number => objects.length;

const rollout: Scenario = {
  controllers: ['deployment-controller', 'replicaset-controller'],
  runMs: 4_000,
  before: async (world) => {
    await world.client.create(resources.deployments, deployment('v1', 2));
    await world.run(600);
  },
  act: ({ client }) => {
    const { template } = deployment('v2').spec ?? {};
    return client.patch(resources.deployments, 'web', { spec: { template } }, scope);
  },
  end: (world) => ({
    images: world.api.list(resources.pods).map(image),
    sets: world.api.list(resources.replicasets).map(({ spec }) => spec?.replicas),
    status: settled(world.api.list(resources.deployments)[0]?.status),
    podsEverMade: created(world, 'pods'),
  }),
};

const set = (version: string): StatefulSet => ({
  metadata: { name: 'db', namespace: 'ns' },
  spec: {
    replicas: 2,
    serviceName: 'db',
    selector: { matchLabels: { app: 'db' } },
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
    template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'c', image: version }] } },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
  },
});

const statefulUpdate: Scenario = {
  controllers: ['statefulset-controller'],
  runMs: 4_000,
  before: async (world) => {
    await world.client.create(resources.statefulsets, set('v1'));
    await world.run(1_000);
  },
  act: ({ client }) =>
    client.patch(resources.statefulsets, 'db', { spec: { template: set('v2').spec?.template } }, scope),
  end: (world) => ({
    pods: world.api.list(resources.pods).map((pod) => `${pod.metadata?.name} ${image(pod)}`),
    claims: count(world.api.list(resources.persistentvolumeclaims)),
    revisions: world.api.list(resources.controllerrevisions).map(({ revision }) => revision),
    status: settled(world.api.list(resources.statefulsets)[0]?.status),
    podsEverMade: created(world, 'pods'),
  }),
};

const indexed: Scenario = {
  controllers: ['job-controller'],
  runMs: 16_000,
  // Index 1 fails at first: it is tried again after the back-off of ten seconds.
  outcome: ({ metadata }) => {
    const annotations = metadata?.annotations ?? {};
    const isFirst = annotations['batch.kubernetes.io/job-index-failure-count'] === '0';
    const fails = annotations['batch.kubernetes.io/job-completion-index'] === '1' && isFirst;
    return { phase: fails ? 'Failed' : 'Succeeded', ready: false };
  },
  act: ({ client }) => {
    const spec = { completionMode: 'Indexed', completions: 3, parallelism: 2, backoffLimitPerIndex: 1 };
    return client.create<Job>(resources.jobs, job(spec));
  },
  end: (world) => ({
    status: settled(world.api.list(resources.jobs)[0]?.status),
    held: world.api.list(resources.pods).filter(({ metadata }) => (metadata?.finalizers ?? []).length > 0).length,
    podsEverMade: created(world, 'pods'),
  }),
};

describe('a leader that dies after any of its writes does not change the final state', () => {
  it.each([
    ['rollout', rollout],
    ['StatefulSet update', statefulUpdate],
    ['indexed Job', indexed],
  ])('of a %s', async (_, scenario) => {
    const { end: expected } = await endAfter(scenario, Number.POSITIVE_INFINITY);
    let writes = 1;
    for (; ; writes++) {
      const { end, died } = await endAfter(scenario, writes);
      expect(end, `after ${writes} writes`).toEqual(expected);
      if (!died) {
        break;
      }
    }
    expect(writes).toBeGreaterThan(8);
  });
});
