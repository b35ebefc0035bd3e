// Each kind of fault, from its plan to the wires of the map.
import { faultNames, planFault } from '@wherry/lab';
import { expect, test } from 'vitest';
import { wiresOf } from '../view/wiring.ts';
import { existingPartition, faultView } from './fault-view.ts';

const names = [
  'publish-30080',
  'store-1',
  'store-2',
  'apiserver-1',
  'balancer',
  'scheduler-1',
  'kubelet-node-1',
  'proxy-node-1',
];
const members = names.map((name, index) => ({
  name,
  kind: name.startsWith('publish') ? 'balancer' : name.replace(/(-node)?-\d$/, ''),
  ...(name.includes('node') && { node: 'node-1' }),
  addresses: [`10.0.0.${index}:1`],
  state: 'running',
  leader: name === 'store-1',
  raft: name.startsWith('store') ? { role: name === 'store-1' ? 'leader' : 'follower' } : undefined,
}));
const map = {
  nodes: [{ key: 'nodes//node-1', pods: { items: [{ key: 'pods/default/a' }] } }],
  services: { items: [{ key: 'services/default/a', endpoints: { items: [{ pod: 'pods/default/a', ready: true }] } }] },
};

function wires(daemons, faults = []) {
  const all = wiresOf({ daemons, faults, map, podTraffic: {}, activity: [], nowMs: 0 });
  return all.map(({ from, to, look }) => `${look} ${[from, to].sort().join(' ')}`).sort();
}

/** The wires that are not idle during a fault. */
function changed(kind, targets, all = members) {
  const request = {
    kind,
    targets,
    forMs: 1_000,
    ...(kind === 'clock' && { skewMs: 5_000 }),
    ...Object.fromEntries((faultNames[kind].requires ?? []).map((name) => [name, options[name]])),
  };
  const steps = planFault(request, all, '/engine').map((step) => ({ step }));
  const view = faultView({ id: 'f', owner: 'test', endsAt: 1_000, request, steps }, all);
  expect(view.targets).not.toEqual([]);
  const isStopped = ({ name, node }) =>
    steps.some(
      ({ step }) =>
        ['kill', 'pause', 'move', 'powerOff', 'killNode'].includes(step.act) &&
        [name, node].includes(step.member ?? step.node),
    );
  const daemons = all.map((member) => (isStopped(member) ? { ...member, state: 'gone' } : member));
  return wires(daemons, [view]).filter((wire) => !wire.startsWith('idle'));
}
const options = { delayMs: 100, percent: 10, memory: '100Mi', field: 'deployments/default/a:spec.replicas=0' };

test('no wire leads through the forwarder of a published port', () => {
  expect(wires(members)).toEqual([
    'idle apiserver-1 balancer',
    'idle apiserver-1 store-1',
    'idle balancer nodes//node-1',
    'idle balancer scheduler-1',
    'idle nodes//node-1 services/default/a',
    'idle store-1 store-2',
  ]);
  expect(wires(members.filter(({ name }) => name !== 'balancer')).join()).not.toContain('publish');
});

const SCHEDULER = 'user/system:kube-scheduler';
const ofMember = ['store-2', []];
const ofServer = ['apiserver-1', []];
const ofClient = [SCHEDULER, ['slow balancer scheduler-1']];
const cases = {
  kill: ['scheduler-1', ['down balancer scheduler-1']],
  pause: ['scheduler-1', ['down balancer scheduler-1']],
  'change-address': ['store-2', ['down store-1 store-2']],
  'power-loss': ['store-2', ['down store-1 store-2']],
  'kill-node': ['node-1', ['down balancer nodes//node-1']],
  'disconnect-node': ['node-1', ['cut balancer nodes//node-1', 'cut nodes//node-1 services/default/a']],
  partition: [['scheduler-1', 'apiserver'], ['cut balancer scheduler-1']],
  delay: [['store-1', 'store-2'], ['slow store-1 store-2']],
  'packet-loss': [['apiserver-1', 'store-1'], ['slow apiserver-1 store-1']],
  'limit-cpu': ofServer,
  'limit-memory': ofServer,
  'slow-disk': ofMember,
  'full-disk': ofMember,
  'failing-disk': ofMember,
  'torn-write': ofMember,
  'corrupt-disk': ofMember,
  clock: ofMember,
  'stale-cache': ofServer,
  'drop-watches': ofServer,
  'corrupt-field': ofServer,
  'lag-watch': ofClient,
  'stall-watch': ofClient,
  'lose-response': ofClient,
  'refuse-requests': ofClient,
  'delay-requests': ofClient,
  'cut-off': ofClient,
};

// `slow-cpu` is made on a pod, which has no wire.
test.each(Object.keys(faultNames).filter((kind) => kind !== 'slow-cpu'))('%s', (kind) => {
  const [targets, expected] = cases[kind];
  expect(changed(kind, [targets].flat())).toEqual(expected);
});

test("the link of one of upstream's programs is cut too", () => {
  const official = members.map((member, group) => ({ ...member, group }));
  expect(changed('partition', ['store-1', 'store-2'], official)).toEqual(['cut store-1 store-2']);
});

test('a disconnected machine keeps only the wires between its own daemons', () => {
  const machine = members.map((member) =>
    ['store-1', 'apiserver-1'].includes(member.name) ? { ...member, machine: 'm' } : member,
  );
  expect(changed('disconnect-node', ['m'], machine)).toEqual(['cut apiserver-1 balancer', 'cut store-1 store-2']);
});

test.each([
  ['partition', ['store-1', 'store'], true],
  ['partition', ['store-2', 'store-1'], true],
  ['partition', ['store-1', 'store,apiserver'], false],
  ['partition', ['scheduler-1', 'apiserver'], false],
  ['delay', ['store-1', 'store'], false],
])('while store-1 is cut from the other members, %s %j is there already: %s', (kind, targets, isThere) => {
  const request = { kind: 'partition', targets: ['store-1', 'store'], forMs: 1_000 };
  const steps = planFault(request, members, '').map((step) => ({ step }));
  const view = faultView({ id: 'f', owner: 'test', endsAt: 1_000, request, steps }, members);
  expect(existingPartition({ kind, targets }, [view], members)).toBe(isThere ? view : undefined);
});
