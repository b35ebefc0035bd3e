import { expect, test } from 'vitest';
import { faultOutage } from '../run/outages.ts';
import { beginLoss } from './packet-loss.ts';
import { planOnMachines } from './plan-machines.ts';

const member = (name, kind, machine, more = {}) => ({
  name,
  kind,
  machine,
  addresses: [],
  state: 'running',
  leader: false,
  ...more,
});
const node = (name) => ['kubelet', 'proxy'].map((kind) => member(`${kind}-${name}`, kind, name, { node: name }));
const controlPlane = (name, number) => [
  member(`store-${number}`, 'store', name, { leader: number === 1, aliases: [`etcd-${name}`] }),
  member(`apiserver-${number}`, 'apiserver', name),
  ...node(name),
];
const balancer = member('balancer', 'balancer', undefined, { addresses: ['lb:6443'] });
const single = { members: [...controlPlane('a', 1), ...node('w'), balancer], machines: ['a', 'w'] };
const double = { members: [...single.members, ...controlPlane('b', 2)], machines: ['a', 'b', 'w'], endpoint: 'lb' };

function stepsOf(line, more, { members, machines, endpoint, cgroups = new Map() }) {
  const [kind, ...targets] = line.split(' ');
  const request = { kind, targets, forMs: 1000, ...more };
  const addresses = new Map(machines.map((name) => [name, [name]]));
  return { request, steps: planOnMachines(request, members, { addresses, cgroups, endpoint, spared: [22] }, 'f') };
}

function plan(line: string, more = {}, cluster = double) {
  return stepsOf(line, more, cluster).steps.map(({ act, member, node, loss }) => {
    if (loss === undefined) {
      return `${act} ${member ?? node}`;
    }
    const { from, to, local } = loss;
    const parts = [from && `from ${from}`, to && `to ${to}`, local && `${local.directions} port ${local.port}`];
    return `${member} drops ${parts.filter(Boolean).join(' ')}`;
  });
}

test.each([
  ['pause w', ['pause kubelet-w', 'pause proxy-w']],
  ['kill etcd-b', ['kill store-2']],
  ['kill b', ['kill store-2', 'kill apiserver-2', 'kill proxy-b', 'kill kubelet-b']],
  ['kill proxy-w', ['kill proxy-w']],
  ['kill-node store-leader', ['killNode a']],
  ['disconnect-node store-2', ['unplug b']],
  ['partition store-leader store-followers', ['b drops from a', 'a drops from b']],
  ['partition store-follower store', ['a drops from b', 'b drops from a']],
  ['partition store store', ['a drops from b', 'b drops from a']],
  ['partition w apiserver', ['a drops from w', 'b drops from w', 'w drops from a,b,lb to lb']],
  ['partition kubelet apiserver', ['a drops from w', 'b drops from w', 'w drops from a,b,lb to lb']],
  ['partition w balancer', ['w drops from lb to lb']],
  ['partition apiserver store', ['a drops to,from port 2379', 'b drops to,from port 2379']],
])('%s', (line, steps) => {
  expect(plan(line)).toEqual(steps);
});

test('a cut from the only control plane leaves the published ports alone', () => {
  expect(plan('partition w a', { oneWay: true }, single)).toEqual(['a drops from w']);
});

test('a one-way cut from the store to its API server drops only the answers', () => {
  expect(plan('partition store apiserver', { oneWay: true }, single)).toEqual(['a drops from port 2379']);
});

test("the engine of a machine is its containerd, which starts last when the whole machine's programs were killed", () => {
  const engines = ['a', 'w'].map((name) =>
    member(`containerd-${name}`, 'containerd', name, {
      node: name,
      aliases: [name === 'w' ? 'worker' : 'control-plane'],
    }),
  );
  const withRoles = single.members.map((each) => (each.machine === 'w' ? { ...each, aliases: ['worker'] } : each));
  const cluster = { ...single, members: [...withRoles, ...engines] };
  expect(plan('kill docker', {}, cluster)).toEqual(['kill containerd-w']);
  expect(plan('partition kubelet-a docker', {}, cluster)).toEqual(['pause containerd-a']);
  const { request, steps } = stepsOf('partition kubelet docker', {}, cluster);
  expect(steps).toEqual([{ act: 'pause', member: 'containerd-w' }]);
  expect(faultOutage(request, steps, cluster.members, 0).sides).toEqual([['kubelet-w'], ['docker']]);
  expect(plan('kill w', {}, cluster)).toEqual(['kill containerd-w', 'kill proxy-w', 'kill kubelet-w']);
  expect(() => plan('partition store docker', {}, cluster)).toThrow('Only a kubelet');
});

test('a scheduler that is cut off from the API loses only its own connections', () => {
  const members = [...double.members, member('scheduler-2', 'scheduler', 'b')];
  const cluster = { ...double, members, cgroups: new Map([['scheduler-2', 'unified/kubepods/pod1']]) };
  const { request, steps } = stepsOf('partition apiserver scheduler', { oneWay: true }, cluster);
  const connections = { cgroups: ['unified/kubepods/pod1'], peers: ['b:6443', 'lb:6443'], directions: ['in'] };
  expect(steps).toMatchObject([{ member: 'b', loss: { connections } }]);
  expect(beginLoss(steps[0].loss, 1000)).toContain('socket cgroupv2 level 2 "unified/kubepods/pod1" ip daddr b');
  expect(faultOutage(request, steps, members, 0).sides).toEqual([['apiserver-1', 'apiserver-2'], ['scheduler-2']]);
  expect(() => stepsOf('partition scheduler apiserver', {}, { ...double, members })).toThrow('no cgroups of v2');
});

test('every machine lets ssh pass', () => {
  const { steps } = stepsOf('packet-loss a b', { percent: 5 }, double);
  expect(steps.map(({ loss }) => [loss.spared, loss.percent])).toEqual([
    [[22], 5],
    [[22], 5],
  ]);
});

test('the outage of a cut has the daemons of its machines', () => {
  const { request, steps } = stepsOf('partition kubelet-w apiserver', {}, single);
  const { members, sides } = faultOutage(request, steps, single.members, 0);
  const ofControlPlane = ['store-1', 'apiserver-1', 'kubelet-a', 'proxy-a'];
  expect(sides.map((side) => side.toSorted())).toEqual([['kubelet-w', 'proxy-w'], ofControlPlane.toSorted()]);
  expect(members).toEqual([...ofControlPlane, 'kubelet-w', 'proxy-w']);
});

test.each([
  ['partition store-1 proxy-a', {}, 'must be on different machines'],
  ['delay a b', { delayMs: 1 }, 'Cannot inject a fault "delay" on machines'],
])('%s is refused', (line, more, message) => {
  expect(() => plan(line, more)).toThrow(message);
});
