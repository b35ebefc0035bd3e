import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';

const rollout = `
title: The fewest ready pods of a rollout
cluster: { hollowNodes: 3 }
steps:
  - name: created
    apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 6
          strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 2 } }
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web }, annotations: { hollow.wherry.io/ready-after: 5s } }
            spec: { containers: [{ name: web, image: 'web:1', readinessProbe: { periodSeconds: 1, tcpSocket: { port: 80 } } }] }
  - { until: { pods: app=web, ready: 6 }, name: ready }
  - { wait: 2s, name: before }
  - { run: set image deployment/web web=web:2, phase: fault }
  - run: rollout status deployment/web
  - { wait: 3s, name: after }
expect:
  - { name: deployments, count: { resource: deployments }, to: created }
  - { name: at ready, count: &ready { resource: pods, selector: app=web, ready: true }, to: ready }
  - { name: fewest, count: *ready, measure: least, from: before, to: after }
  - { name: short, count: *ready, measure: timeAtOrBelow, level: 5, from: before, to: after }
  - { name: bindings, metric: 'scheduler_schedule_attempts_total{result="scheduled"}', daemon: scheduler, measure: increase, every: 1s, from: before, to: after }
`;

test("counts follow a rollout's maxUnavailable, and a metric is read between two steps", async () => {
  const { expectations } = await play(rollout);
  const [deployments, ready, fewest, short, bindings] = expectations;
  expect([deployments, ready, fewest, bindings].map(({ observed }) => observed)).toEqual([1, 6, 4, 6]);
  // Two batches of three pods each wait five seconds to be ready.
  expect(short.observedMs).toBeGreaterThanOrEqual(10_000);
  expect(short.observedMs).toBeLessThan(12_000);
  expect([fewest.curve.points[0], fewest.curve.points.at(-1)[1]]).toEqual([[0, 6], 6]);
  expect(bindings.curve.points.map(([, value]) => value)).toEqual([0, 3, 6, 6]);
});
