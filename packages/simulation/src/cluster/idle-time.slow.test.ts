import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { SimulatedCluster } from './cluster.ts';

const template = {
  spec: { restartPolicy: 'Never', containers: [{ name: 'report', image: 'wherry/echo:1', command: ['sleep', '90'] }] },
};

/** A Job runs from the fifth minute on. In the tenth, the node loses power. */
async function play(failures, skipsIdleTime) {
  const cluster = new SimulatedCluster({
    seed: 1,
    nextTurn: setImmediate,
    nodes: 1,
    timeOfDay: '00:00',
    failures,
    skipsIdleTime,
  });
  const { client } = cluster;
  const list = (resource, namespace) => cluster.run(client.list(resource, { namespace }));
  await cluster.run(cluster.up());
  const cronJob = {
    metadata: { name: 'report' },
    spec: { schedule: '5 0 * * *', jobTemplate: { spec: { template } } },
  };
  await cluster.run(client.create(resources.cronjobs, cronJob, { namespace: 'default' }));
  await cluster.advance(600_000);
  const { items, metadata } = await list(resources.jobs, 'default');
  const [pod] = (await list(resources.pods, 'default')).items;
  const { finishedAt } = pod.status.containerStatuses[0].state.terminated;
  const [lease] = (await list(resources.leases, 'kube-node-lease')).items;
  const leaseAgeMs = cluster.world.clock.now() - Date.parse(lease.spec.renewTime);
  await cluster.faults.begin({ kind: 'kill-node', targets: ['node-1'], forMs: 600_000 });
  await cluster.advance(70_000);
  const [node] = (await list(resources.nodes)).items;
  const ready = node.status.conditions.find(({ type }) => type === 'Ready').status;
  const events = (await list(resources.events, 'default')).items.map(({ reason }) => reason).sort();
  return { revision: Number(metadata.resourceVersion), leaseAgeMs, job: items[0].status, finishedAt, ready, events };
}

test.each(['upstream', 'mitigated'])(
  'cheap idle time has the same objects and times, and fewer writes: %s',
  async (failures) => {
    const plain = await play(failures, false);
    const cheap = await play(failures, true);
    expect(cheap.job.startTime).toBe('2025-01-01T00:05:00Z');
    expect(cheap.finishedAt).toBe(plain.finishedAt);
    // The kubelet polls its runtime once a second, and upstream's Job controller collects changes for another.
    expect(Math.abs(Date.parse(cheap.job.completionTime) - Date.parse(plain.job.completionTime))).toBeLessThanOrEqual(
      failures === 'upstream' ? 2_000 : 1_000,
    );
    // Upstream's lease controller adds up to 4 % to its period of 10 s.
    expect(cheap.leaseAgeMs).toBeLessThanOrEqual(10_400);
    expect(cheap.ready).toBe('Unknown');
    expect(cheap.events).toEqual(plain.events);
    expect(cheap.revision).toBeLessThan(plain.revision - 400);
  },
);
