import { resources } from '@wherry/api';
import { readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { playOn } from './simulate.ts';

const file = `
title: A Job of five seconds
steps:
  - name: created
    apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: users }, data: { a: b } }
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: five }
        spec:
          template:
            metadata: { annotations: { hollow.wherry.io/run-time: 5s } }
            spec: { restartPolicy: Never, containers: [{ name: c, image: 'app:1' }] }
  - { until: { object: jobs/default/five, contains: { status: { succeeded: 1 } } }, name: complete }
expect:
  - { name: took, from: created, to: complete }
`;

test("a second run on one cluster removes what the first has created, and keeps its user's objects", async () => {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, hollowNodes: 1 });
  await cluster.run(cluster.up());
  const namespace = 'default';
  const users = await cluster.run(
    cluster.client.create(resources.configmaps, { metadata: { name: 'users', namespace } }),
  );
  const { signal } = new AbortController();
  const options = { seed: 1, profile: 'upstream', command: '', node: '', signal, onStep() {}, marksObjectsAs: 'job' };
  for (const run of [1, 2]) {
    const { expectations } = await cluster.run(playOn(cluster, readExperiment('job', file), options));
    expect(expectations[0].observedMs, `run ${run}`).toBeGreaterThanOrEqual(5_000);
  }
  const kept = await cluster.run(cluster.client.get(resources.configmaps, 'users', { namespace }));
  expect(kept.metadata.uid).toBe(users.metadata.uid);
});
