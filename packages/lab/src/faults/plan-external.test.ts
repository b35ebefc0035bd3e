import { expect, test } from 'vitest';
import type { Member } from '../members/member.ts';
import { planInCompose, planOnHost } from './plan-external.ts';
import type { FaultRequest } from './request.ts';

const members = ['store-1', 'store-2', 'apiserver-1', 'apiserver-2', 'balancer', 'worker-1'].map(
  (name): Member => ({
    name,
    kind: name.replace(/-\d$/, ''),
    ...(name === 'worker-1' ? { node: name } : {}),
    addresses: [name],
    state: 'running',
    leader: name === 'store-2',
  }),
);
type Asked = Omit<FaultRequest, 'forMs'>;
const inCompose = (asked: Asked) => planInCompose({ forMs: 1000, ...asked }, members, 'f');
const onHost = (asked: Asked) => planOnHost({ forMs: 1000, ...asked }, members, 'f');
const lose = (member: string, loss: object) => ({ act: 'lose', member, loss: { fault: 'f', ...loss } });

test('containers drop packets on ingress', () => {
  expect(inCompose({ kind: 'packet-loss', targets: ['store-leader', 'store'], percent: 5 })).toEqual([
    lose('store-1', { from: ['store-2'], percent: 5 }),
    lose('store-2', { from: ['store-1'], percent: 5 }),
  ]);
});

test.each([
  ['apiserver', 'worker-1', ['apiserver-1', 'apiserver-2', 'balancer']],
  ['apiserver-1', 'worker-1', ['apiserver-1']],
  ['apiserver', 'balancer', ['apiserver-1', 'apiserver-2']],
])('the balancer counts among all API servers: %s to %s', (first, second, from) => {
  expect(inCompose({ kind: 'partition', targets: [first, second], oneWay: true })).toEqual([lose(second, { from })]);
});

test('kill-node kills the worker’s container', () => {
  expect(inCompose({ kind: 'kill-node', targets: ['worker'] })).toEqual([{ act: 'kill', member: 'worker-1' }]);
});

test.each([
  [['host', '192.0.2.1,fd00::1'], true, { to: ['192.0.2.1', 'fd00::1'] }],
  [['192.0.2.1', 'host'], true, { from: ['192.0.2.1'] }],
  [['192.0.2.1', 'host'], false, { from: ['192.0.2.1'], to: ['192.0.2.1'] }],
])('a host drops both directions itself: %j, one way: %s', (targets, oneWay, loss) => {
  expect(onHost({ kind: 'partition', targets, oneWay })).toEqual([lose('host', loss)]);
});

test.each([
  [
    { kind: 'delay', targets: ['store', 'worker'], delayMs: 1 },
    inCompose,
    'Cannot inject a fault "delay" in docker-compose',
  ],
  [{ kind: 'kill-node', targets: ['store'] }, inCompose, '"store" is not a node'],
  [
    { kind: 'partition', targets: ['store', 'store-1'] },
    inCompose,
    '"store-1" has no running daemon other than "store"',
  ],
  [{ kind: 'disconnect-node', targets: ['host'] }, onHost, 'only kill, pause, partition and packet-loss'],
  [{ kind: 'partition', targets: ['192.0.2.1', '192.0.2.2'] }, onHost, 'one must be "host"'],
  [
    { kind: 'partition', targets: ['host', '::1; flush ruleset'] },
    onHost,
    'the other a comma-separated list of IP addresses',
  ],
] as const)('%j is refused', (asked, plan, problem) => {
  expect(() => plan(asked)).toThrow(problem);
});
