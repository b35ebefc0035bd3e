import { expect, test } from 'vitest';
import type { Member } from '../members/member.ts';
import { planFault } from './plan.ts';
import type { FaultRequest } from './request.ts';

const member = (name: string, kind: string, more: Partial<Member> = {}): Member => ({
  name,
  kind,
  addresses: [`${name}:1`],
  state: 'running',
  leader: false,
  ...more,
});
const members = [
  member('store-1', 'store'),
  member('store-2', 'store', { leader: true }),
  member('store-3', 'store', { state: 'gone' }),
  member('apiserver-1', 'apiserver', { addresses: ['127.0.0.1:6443', '172.30.0.1:6443'] }),
  member('scheduler-1', 'scheduler', { leader: true }),
  member('kubelet-node-1', 'kubelet', { node: 'node-1' }),
  member('proxy-node-1', 'proxy', { node: 'node-1' }),
];
const plan = (request: Omit<FaultRequest, 'forMs'>) =>
  planFault({ forMs: 1000, ...request }, members, '/run/other.sock');

test('processes are found by name, kind, node and role', () => {
  const named = (target: string) =>
    plan({ kind: 'pause', targets: [target] }).map((step) => 'member' in step && step.member);
  expect(named('store-1')).toEqual(['store-1']);
  expect(named('store')).toEqual(['store-1', 'store-2']);
  expect(named('store-leader')).toEqual(['store-2']);
  expect(named('store-followers')).toEqual(['store-1']);
  expect(named('store-follower')).toEqual(['store-1']);
  expect(named('node-1')).toEqual(['kubelet-node-1', 'proxy-node-1']);
  expect(named('store-1,scheduler')).toEqual(['store-1', 'scheduler-1']);
});

test('a cut concerns the connections that either side has opened', () => {
  const link = { kind: 'link', effect: 'cut' };
  expect(plan({ kind: 'partition', targets: ['store-leader', 'store'] })).toEqual([
    // store-3 is stopped, and may start during the fault.
    {
      act: 'inject',
      member: 'store-2',
      fault: { ...link, peers: ['store-1:1', 'store-3:1'], directions: ['in', 'out'] },
    },
    { act: 'inject', member: 'store-1', fault: { ...link, peers: ['store-2:1'], directions: ['in', 'out'] } },
    { act: 'inject', member: 'store-3', fault: { ...link, peers: ['store-2:1'], directions: ['in', 'out'] } },
  ]);
});

test('a one-way cut affects outgoing traffic of the first target and incoming traffic of the second', () => {
  const steps = plan({ kind: 'delay', targets: ['scheduler', 'apiserver'], delayMs: 5, oneWay: true });
  const fault = { kind: 'link', effect: 'delay', delayMs: 5, jitterMs: 0 };
  expect(steps).toEqual([
    {
      act: 'inject',
      member: 'scheduler-1',
      fault: { ...fault, peers: ['127.0.0.1:6443', '172.30.0.1:6443'], directions: ['out'] },
    },
    { act: 'inject', member: 'apiserver-1', fault: { ...fault, peers: ['scheduler-1:1'], directions: ['in'] } },
  ]);
});

test('a node is unplugged once, and its kubelet can lose its engine', () => {
  expect(plan({ kind: 'disconnect-node', targets: ['node-1'] })).toEqual([{ act: 'unplug', node: 'node-1' }]);
  expect(plan({ kind: 'partition', targets: ['kubelet-node-1', 'docker'] })).toMatchObject([
    { act: 'inject', member: 'kubelet-node-1', fault: { peers: ['/run/other.sock'] } },
  ]);
});

test.each([
  [{ kind: 'partition', targets: ['store-1'] }, 'needs two targets, from and to, not 1'],
  [{ kind: 'slow-disk', targets: ['store-1'] }, 'needs --delay'],
  [{ kind: 'pause', targets: ['store-1'], percent: 5 }, 'takes no --percent'],
  [{ kind: 'clock', targets: ['store-1'] }, 'needs --skew or --rate'],
  [{ kind: 'pause', targets: ['store-3'] }, '"store-3" does not run'],
  [{ kind: 'pause', targets: ['store-9'] }, 'There is no "store-9" in this cluster: it has store-1, '],
  [{ kind: 'pause', targets: ['proxy-leader'] }, 'no proxy says that it leads'],
  [{ kind: 'disconnect-node', targets: ['store-1'] }, '"store-1" is not a node'],
  [{ kind: 'partition', targets: ['store-1', 'store-1'] }, '"store-1" has no links within itself'],
  [{ kind: 'kill-node', targets: ['hollow-node-1'] }, 'it has 0 hollow nodes'],
  [{ kind: 'partition', targets: ['scheduler', 'store'] }, 'have no connection'],
  [{ kind: 'partition', targets: ['kubelet', 'proxy'] }, 'have no connection'],
  [{ kind: 'partition', targets: ['store', 'docker'] }, 'no kubelet that runs its pods on Docker'],
  [{ kind: 'packet-loss', targets: ['store', 'apiserver'], percent: 0 }, '--percent of more than 0'],
  [{ kind: 'delay', targets: ['store', 'apiserver'], delayMs: 5, jitterMs: -5 }, '--jitter of at least 0'],
  [{ kind: 'slow-disk', targets: ['store'], delayMs: -1 }, '--delay of more than 0'],
  [{ kind: 'lag-watch', targets: ['agent/a'], delayMs: 0 }, '--delay of more than 0'],
  [{ kind: 'clock', targets: ['store'], skewMs: 0, rate: 1 }, 'a value that changes the clock'],
  [{ kind: 'pause', targets: ['store'], forMs: 0 }, '--for of more than 0'],
] as const)('%j is refused', (request, problem) => {
  expect(() => plan(request)).toThrow(problem);
});

test('only members of the store can move', () => {
  expect(plan({ kind: 'change-address', targets: ['store-followers'] })).toEqual([{ act: 'move', member: 'store-1' }]);
  expect(() => plan({ kind: 'change-address', targets: ['scheduler'] })).toThrow(
    '"scheduler" is not a member of the store',
  );
});

test.each([
  ['kill', 'pods/default/web', {}, 'only pause, disconnect-node, slow-cpu can'],
  ['pause', 'pod/web', {}, 'want one pod'],
  ['pause', 'pods/default/a,pods/default/b', {}, 'want one pod'],
  ['slow-cpu', 'store-1', { percent: 5 }, 'want one pod'],
  ['slow-cpu', 'pods/default/web', { percent: 0 }, 'at least 1'],
])('%s on %s is refused', (kind, target, more, message) => {
  expect(() => planFault({ kind, targets: [target], forMs: 1, ...more }, [], '')).toThrow(message);
});

test.each([
  ['user/system:kube-scheduler', { user: 'system:kube-scheduler' }],
  ['serviceaccount/default/web', { user: 'system:serviceaccount:default:web' }],
  ['agent/manager/v1, nightly', { agent: 'manager/v1, nightly' }],
])('a fault of the client %s goes into the API servers', (target, client) => {
  const fault = { kind: 'client', ...client, resource: 'pods', effect: 'lose-response', status: 504, times: 1 };
  expect(plan({ kind: 'lose-response', targets: [target], resource: 'pods', times: 1 })).toEqual([
    { act: 'inject', member: 'apiserver-1', fault },
  ]);
});

test.each([
  [{ targets: ['scheduler'] }, 'want user/NAME, serviceaccount/NAMESPACE/NAME or agent/TEXT'],
  [{ targets: ['serviceaccount/web'] }, 'Cannot read "serviceaccount/web"'],
  [{ targets: ['serviceaccount/Default/web'] }, 'names that are valid'],
  [{ targets: ['agent/a,b'] }, 'give each client of a list its kind'],
  [{ targets: ['agent/a,'] }, 'give each client of a list its kind'],
  [{ targets: ['user/system:node:*'] }, 'no wildcards'],
  [{ targets: ['user/system:masters'] }, 'that is a group'],
  [{ targets: ['user/kubernetes-admin@wherry-default'] }, 'an entry of a kubeconfig'],
  [{ verb: 'get' }, 'must be one of create, update, patch, delete, deletecollection, not "get"'],
  [{ times: 2 }, 'takes no --times'],
])('a fault of a client that could hit nothing is refused: %j', (more, message) => {
  expect(() => plan({ kind: 'cut-off', targets: ['user/jane'], ...more })).toThrow(message);
});

test('each client of a list gets the fault once', () => {
  const steps = plan({ kind: 'cut-off', targets: ['agent/a,user/CN=b,O=c, agent/a'] });
  expect(steps).toMatchObject([{ fault: { agent: 'a' } }, { fault: { user: 'CN=b,O=c' } }]);
});

test('behind a balancer, a client can be cut from all API servers but not from one', () => {
  const balancer = member('balancer', 'balancer', { unbreakablePeers: ['apiserver'] });
  const all = [...members, member('apiserver-2', 'apiserver'), balancer];
  const cut = (...targets) => planFault({ kind: 'partition', targets, forMs: 1 }, all, '');
  expect(cut('scheduler', 'apiserver')[0].fault.peers).toContain('balancer:1');
  expect(cut('apiserver', 'scheduler').at(-1).fault.peers).toContain('balancer:1');
  expect(() => cut('scheduler', 'apiserver-2')).toThrow('have no connection');
  expect(() => cut('balancer', 'apiserver-2')).toThrow('have no connection');
});
