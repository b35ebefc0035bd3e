import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';

const zones = `
title: Some nodes of a zone die
parameters: { dead: 2 }
cluster: { hollowNodes: 6, zones: 2, nodeCpu: 2 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 7
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec: { containers: [{ name: web, image: 'web:1', resources: { requests: { cpu: 2 } } }] }
  - { until: { pods: app=web, ready: 7 }, within: 2s, optional: true }
  - { fault: kill-node, target: nodes, selector: topology.kubernetes.io/zone=zone-2, count: '{{dead}}', name: died }
  - { wait: 1m, name: later }
  - stop: died
  - { wait: 15s, name: back }
expect:
  - { name: nodes, count: &nodes { resource: nodes, ready: false }, to: later }
  - { name: nodes at last, count: *nodes, to: back }
  - { name: pods, count: &pods { resource: pods, ready: true }, measure: least, from: died, to: back }
  - { name: pods at last, count: *pods, to: back }
`;

test('k hollow nodes of a zone die and return, and a wait in vain names what a pod lacks', async () => {
  const { expectations, outages, steps, verdict } = await play(zones);
  expect(expectations.map(({ observed }) => observed)).toEqual([2, 0, 4, 6]);
  expect(outages[0].nodes.join()).toMatch(/^hollow-node-[246],hollow-node-[246]$/);
  expect(steps[1].ignoredProblem).toMatch(/\nDeployment default\/web: pod web-\S+ is Pending: .* 6 Insufficient cpu$/);
  expect(verdict).toBe('passed');
});

const links = `
title: All links between the members are slow
cluster: { stores: 3 }
steps:
  - { fault: delay, target: [store, store], delay: 50ms }
  - { wait: 500ms, name: slowed }
  - { wait: 3s, name: later }
  - { wait: 500ms, note: The fault's end releases the writes that are under way. }
expect:
  - { name: write, measure: latency, percentile: 1, from: slowed, to: later }
`;

test('with all links of the store delayed, even the fastest write takes a round trip between members', async () => {
  const { expectations } = await play(links);
  expect(expectations[0].observedMs).toBeGreaterThanOrEqual(100);
});

test('an API server that ends at its start says why', async () => {
  const file =
    'title: t\ncluster: { kubeApiserverArg: [default-unreachable-toleration-seconds=5m] }\nsteps: [wait: 1s]';
  await expect(play(file)).rejects.toThrow(/apiserver-1 has ended: .*is "5m", must be a whole number/);
});
