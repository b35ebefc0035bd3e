import { expect, test } from 'vitest';
import { readExperiment } from './read-experiment.ts';

const ready = { until: { pods: 'app=web', ready: 1 } };

test.each([
  [[{ load: 'app.yaml' }], undefined, 3],
  [[ready], { stores: 3 }, 3],
  [[{ parallel: [{ until: { endpoints: 'default/web', count: 1 } }] }], undefined, 3],
  [[{ run: 'rollout status deployment/web' }], undefined, 3],
  [[ready], { nodes: 0 }, 0],
  [[ready], { hollowNodes: 1 }, 0],
  [[{ run: 'up --hollow-nodes 2' }, ready], undefined, 0],
  [[{ run: 'create deployment web --image a' }, { assert: { pods: 'app=web', ready: 0 } }], undefined, 0],
  [[{ until: { endpoints: 'default/kubernetes', count: 1 } }], undefined, 0],
])('the steps %j with the cluster %j get %i nodes', (steps, cluster, nodes) => {
  const text = JSON.stringify({ title: 't', cluster, steps });
  expect(readExperiment('t', text, true).cluster.nodes).toBe(nodes);
  // A cluster that exists may have hollow nodes, or another number.
  expect(readExperiment('t', text, false).cluster.nodes).toBe(0);
});
