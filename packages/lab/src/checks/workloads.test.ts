import { expect, test } from 'vitest';
import { strayContainers } from './container-runs.ts';
import { misplacedPods, unfitReason } from './placement.ts';
import { surplusPods } from './surplus-pods.ts';

const seen = (type, revision, object, atMs = revision) => ({
  type,
  revision: BigInt(revision),
  key: object.metadata.name,
  object,
  atMs,
});
const node = (spec = {}) => ({
  metadata: { name: 'n', labels: { host: 'n' } },
  spec,
  status: { allocatable: { cpu: '1', pods: '2' } },
});
const pod = (name, spec = {}, cpu = '100m') => ({
  metadata: {
    name,
    labels: { app: 'a' },
    ownerReferences: [{ kind: 'ReplicaSet', name: 'set', uid: 'u', controller: true }],
  },
  spec: { containers: [{ resources: { requests: { cpu } } }], ...spec },
});
const taints = [{ key: 'full', effect: 'NoSchedule' }];
const apart = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'host', labelSelector: { matchLabels: { app: 'a' } } },
    ],
  },
};

test.each([
  [pod('a', {}, '900m'), node(), 1, undefined],
  [pod('a', {}, '901m'), node(), 1, expect.stringContaining('cpu for requests')],
  [pod('a'), node(), 2, 'has 2 pods already'],
  [pod('a'), node({ taints }), 0, 'has the taint full'],
  [pod('a', { nodeSelector: { host: 'm' } }), node(), 0, 'is not selected by the pod'],
  [pod('a', { affinity: apart }), node(), 1, 'runs b, against an anti-affinity'],
])('a pod fits a node or not: %#', (given, target, others, reason) => {
  expect(unfitReason(given, target, Array(others).fill(pod('b')))).toEqual(reason);
});

test('a binding is wrong only if no recent state of the node allows it', () => {
  const nodes = [seen('ADDED', 1, node()), seen('MODIFIED', 2, node({ taints }))];
  const boundAt = (atMs) => [seen('ADDED', 3, pod('a'), atMs), seen('MODIFIED', 4, pod('a', { nodeName: 'n' }), atMs)];
  expect(misplacedPods(boundAt(5_000), nodes, () => true)).toEqual({ problems: [], judged: 1 });
  expect(misplacedPods(boundAt(20_000), nodes, () => true).problems).toEqual([
    'pod a was bound to n at 4, which has the taint full',
  ]);
  expect(misplacedPods(boundAt(20_000), nodes, () => false)).toEqual({ problems: [], judged: 0 });
});

test('a pod is surplus unless another has gone before', () => {
  const sets = [seen('ADDED', 1, { metadata: { uid: 'u' }, spec: { replicas: 1 } })];
  const first = seen('ADDED', 2, pod('a'));
  const gone = seen('DELETED', 3, pod('a'));
  const second = seen('ADDED', 4, pod('b'));
  expect(surplusPods([first, gone, second], sets, () => true)).toEqual({ problems: [], judged: 2 });
  expect(surplusPods([first, second], sets, () => true).problems).toEqual([
    'ReplicaSet set asked for at most 1 pod, and had 2 at 4',
  ]);
});

test('containers and pods must agree', () => {
  const ready = (uid) => ({
    metadata: { name: uid, uid },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const runs = [{ podUid: 'good' }, { podUid: 'gone', identity: 'x/gone/app' }, { podUid: 'dead', endedMs: 1 }];
  expect(strayContainers(runs, [ready('good'), ready('dead')])).toEqual([
    'container x/gone/app runs, and its pod has ended',
    'Pod dead is ready, and no container of it runs',
  ]);
});
