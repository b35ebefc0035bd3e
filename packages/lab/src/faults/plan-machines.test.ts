import { expect, test } from 'vitest';
import { planOnMachines } from './plan-external.ts';

const member = (name, kind, node = name, leader = false) => ({
  name,
  kind,
  node,
  addresses: [name],
  state: 'running',
  leader,
});
const machines = [
  member('a', 'control-plane'),
  member('b', 'control-plane'),
  member('w', 'worker'),
  member('lb', 'balancer'),
];
const programs = [
  member('etcd-a', 'store', 'a', true),
  member('etcd-b', 'store', 'b'),
  member('proxy-a', 'proxy', 'a'),
];

function plan(line: string, more = {}, all = machines) {
  const [kind, ...targets] = line.split(' ');
  const steps = planOnMachines({ kind, targets, forMs: 1000, ...more }, all, programs, 'f');
  return steps.map(({ act, member, loss }) =>
    loss ? `${member} drops ${loss.from ?? loss.device}` : `${act} ${member}`,
  );
}

test.each([
  ['pause a', ['pause a']],
  ['kill a,store', ['kill a', 'kill etcd-b']],
  ['kill-node store-leader', ['kill a']],
  ['disconnect-node etcd-b', ['b drops eth0']],
  ['partition store-leader store-followers', ['b drops a', 'a drops b']],
  ['partition a control-plane', ['b drops a', 'a drops b']],
  ['partition w control-plane', ['a drops w', 'b drops w', 'lb drops w', 'w drops a,b,lb']],
])('%s', (line, steps) => {
  expect(plan(line)).toEqual(steps);
});

test('a cut from the only control plane leaves the published ports alone', () => {
  expect(plan('partition w b', { oneWay: true }, machines.slice(1))).toEqual(['b drops w']);
});

test.each([
  ['partition etcd-a proxy-a', {}, 'must be on different machines'],
  ['kill proxy', {}, 'pause it instead'],
  ['delay a b', { delayMs: 1 }, 'Cannot inject a fault "delay" on machines'],
])('%s is refused', (line, more, message) => {
  expect(() => plan(line, more)).toThrow(message);
});
