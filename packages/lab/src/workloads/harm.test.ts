import { expect, test } from 'vitest';
import { harmIn, recoveredMs } from './harm.ts';
import { harmTable } from './harm-table.ts';

const pod = (uid, nodeName, ready) => ({
  metadata: {
    ...{ uid, namespace: 'shop', labels: { 'pod-template-hash': '7f' } },
    ownerReferences: [{ kind: 'ReplicaSet', name: 'web-7f', controller: true }],
  },
  spec: { nodeName },
  status: { conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
});

test('the pods of a dead node are lost when it dies, and not when the API learns of it', () => {
  const changes = [
    { atMs: 1, after: pod('a', 'node-2', true) },
    { atMs: 1, after: pod('b', 'node-2', true) },
    { atMs: 60_000, after: pod('a', 'node-2', false) },
    { atMs: 360_000, after: pod('c', 'node-3', true) },
  ];
  const outages = [{ nodes: ['node-2'], fromMs: 10_000, toMs: 500_000 }];
  const results = harmIn(
    { fromMs: 10_000, toMs: 400_000 },
    new Map([['Deployment shop/web', 2]]),
    { changes, outages },
    [],
  );
  const spared = results.map((each) => ({ ...each, fewest: 2, after: 2, withoutAnyMs: 0, causes: [] }));
  expect(harmTable([{ name: 'death: x', runs: [spared, results] }])).toMatchObject({
    rows: [['Deployment shop/web', '2', '0 for 5m50s, ends with 1']],
    causes: ['Deployment shop/web (death): all its 2 pods were on node-2'],
  });
});

test('the planned end of a fault is no recovery', () => {
  const changes = [{ atMs: 1, after: pod('a', 'node-2', true) }];
  const outages = [{ nodes: ['node-2'], fromMs: 10_000, toMs: 3_610_000 }];
  expect(recoveredMs(['Deployment shop/web'], { changes, outages }, 12_000)).toBe(1);
});

test('of two stretches without a pod, the longer counts', () => {
  const changes = [1, 2_000, 5_000, 6_000, 8_000].map((atMs, index) => ({
    atMs,
    after: pod('a', 'n', index % 2 === 0),
  }));
  const [result] = harmIn(
    { fromMs: 1_000, toMs: 9_000 },
    new Map([['Deployment shop/web', 1]]),
    { changes, outages: [] },
    [],
  );
  expect(result.withoutAnyMs).toBe(3_000);
});

test.each([
  ['was there all the time', [{ atMs: 1, after: pod('a', 'n', true) }], 'blocks-drain'],
  ['came during the drain', [{ atMs: 2_000, after: pod('a', 'n', true) }], undefined],
  [
    'waits for another to start',
    [pod('a', 'n', true), pod('b', 'm', false)].map((after) => ({ atMs: 1, after })),
    'slows-drain',
  ],
])('a pod that %s is told apart when a drain gives up', (_, changes, kind) => {
  const period = { fromMs: 1_000, toMs: 60_000 };
  const [result] = harmIn(period, new Map([['Deployment shop/web', 1]]), { changes, outages: [] }, [], {
    ...period,
    node: 'n',
  });
  expect(result.setback?.kind).toBe(kind);
});

test('a pod whose node returns only as the period ends has not come back', () => {
  const period = { fromMs: 1_000, toMs: 9_000 };
  const record = { changes: [{ atMs: 1, after: pod('a', 'n', true) }], outages: [{ ...period, nodes: ['n'] }] };
  expect(harmIn(period, new Map([['Deployment shop/web', 1]]), record, [])).toMatchObject([{ fewest: 0, after: 0 }]);
});
