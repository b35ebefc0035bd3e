import { expect, test } from 'vitest';
import { planFault } from '../faults/plan.ts';
import { commandOutages, faultOutage } from './outages.ts';

const member = (name, kind, more = {}) => ({ name, kind, addresses: [name], state: 'running', leader: false, ...more });
const members = [
  member('store-1', 'store'),
  member('store-2', 'store', { leader: true }),
  member('store-3', 'store'),
  member('kubelet-node-1', 'kubelet', { node: 'node-1' }),
];

test.each([
  [{ kind: 'partition', targets: ['store-leader', 'store'] }, { sides: [['store-2'], ['store-1', 'store-3']] }],
  [
    { kind: 'partition', targets: ['store-1', 'store-3'], oneWay: true },
    { sides: [['store-1'], ['store-3']], oneWay: true },
  ],
  [{ kind: 'partition', targets: ['kubelet', 'docker'] }, { sides: [['kubelet-node-1'], ['docker']] }],
  [{ kind: 'kill-node', targets: ['node-1'] }, { members: ['kubelet-node-1'] }],
  [{ kind: 'kill', targets: ['docker'] }, { members: ['docker'] }],
])('the outage of %j', (fault, wanted) => {
  const request = { ...fault, forMs: 5 };
  const outage = faultOutage(request, planFault(request, members, '/socket'), members, 10);
  expect(outage).toMatchObject({ kind: fault.kind, fromMs: 10, toMs: 15, ...wanted });
});

test.each([
  [['daemon kill store-2 --lose-data', 'daemon start store-3', 'daemon start store-2'], ['kill store-2 0-2']],
  [['daemon pause kubelet', 'up', 'daemon resume kubelet-node-1'], ['pause kubelet-node-1 0-2']],
  [['node kill node-1'], ['kill kubelet-node-1 0-9']],
  [
    ['down', 'daemon start store-1', 'up --etcd-arg a=b'],
    ['stop store-1 0-1', 'stop store-2,store-3,kubelet-node-1 0-2'],
  ],
  [['daemon kill store-1 (is refused)', 'download', 'get pods'], []],
])('the outages of the commands %j', (commands, wanted) => {
  const steps = commands.map((command, at) => ({ what: `wherry ${command}`, startedMs: at, endedMs: at + 1 }));
  const found = commandOutages(steps, members, 9);
  expect(found.map(({ kind, members: hit, fromMs, toMs }) => `${kind} ${hit} ${fromMs}-${toMs}`)).toEqual(wanted);
});

test('an outage has the standard name of its fault, and the short kind', () => {
  const request = { kind: 'partition', targets: ['store-1', 'store-3'], forMs: 1 };
  expect(faultOutage(request, [], members, 0)).toMatchObject({ what: 'partition store-1 store-3', kind: 'partition' });
});
