import { differenceLines } from '@wherry/lab';
import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';

const file = `
title: Pods behind a Service become ready together
cluster: { hollowNodes: 2 }
steps:
  - run: create service clusterip web --tcp 80
  - { run: create deployment web --image web --replicas 15, name: created }
  - { until: { endpoints: default/web, count: 15 }, name: served }
  - { until: { object: deployments/default/web, contains: { status: { readyReplicas: 15 } } }, name: ready }
expect:
  - { name: endpoints, from: created, to: served }
  - { name: pods, from: created, to: ready }
`;

test('a wait that Wherry lacks is named for the time that depends on its controller, and for no other', async () => {
  const [endpoints, pods] = (await play(file)).expectations;
  expect(differenceLines([endpoints]).join()).toContain('reach the slice a second later');
  expect(pods.differences).toBeUndefined();
});
