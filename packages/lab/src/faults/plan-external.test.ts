import { expect, test } from 'vitest';
import { type ComposeMember, planInCompose, planOnHost } from './plan-external.ts';
import type { FaultRequest } from './request.ts';

const members = ['store-1', 'store-2', 'apiserver-1', 'apiserver-2', 'balancer', 'worker-1', 'worker-2'].flatMap(
  (name) => {
    const common = {
      addresses: [`${name}:1`],
      ipAddresses: [name],
      state: 'running',
      leader: name === 'store-2',
    } as const;
    return name.startsWith('worker')
      ? ['kubelet', 'proxy'].map((kind): ComposeMember => ({ ...common, name: `${kind}-${name}`, kind, node: name }))
      : [{ ...common, name, kind: name.replace(/-\d$/, '') }];
  },
);
type Asked = Omit<FaultRequest, 'forMs'>;
const inCompose = (asked: Asked, hasHooks = false) => planInCompose({ forMs: 1000, ...asked }, members, 'f', hasHooks);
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
  const receiver = second.replace('worker', 'kubelet-worker');
  expect(inCompose({ kind: 'partition', targets: [first, second], oneWay: true })).toEqual([lose(receiver, { from })]);
});

test('a kind at both ends cuts its members from each other', () => {
  expect(inCompose({ kind: 'partition', targets: ['store', 'store'] })).toEqual([
    lose('store-1', { from: ['store-2'] }),
    lose('store-2', { from: ['store-1'] }),
  ]);
});

test('with hooks the daemons break their own links, but nodes still drop packets', () => {
  const acts = (...targets: string[]) => inCompose({ kind: 'partition', targets }, true).map(({ act }) => act);
  expect(acts('store-1', 'store-2')).toEqual(['inject', 'inject']);
  expect(acts('worker-1', 'worker-2')).toEqual(['lose', 'lose']);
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
    { kind: 'delay', targets: ['store', 'apiserver'], delayMs: 1 },
    inCompose,
    'Cannot inject a fault "delay": the daemons run without fault hooks',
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
