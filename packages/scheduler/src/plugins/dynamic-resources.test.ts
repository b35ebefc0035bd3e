import { describe, expect, it } from 'vitest';
import { defaultProfile, makeProfile } from '../configuration/profiles.ts';
import { PodClaimsCache } from '../devices/pod-claims.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import { node, pod, viewOf } from '../testing/cluster-builder.ts';
import { devicesOf } from '../testing/device-objects.ts';
import { dynamicResources } from './dynamic-resources.ts';

const cel = (expression) => ({ selectors: [{ cel: { expression } }] });
const index = (comparison) => cel(`device.attributes["d"].index ${comparison}`);
const opaque = (value) => ({ opaque: { driver: 'd', parameters: { value } } });
const classes = [
  { metadata: { name: 'gpu' }, spec: cel('device.driver == "d"') },
  { metadata: { name: 'tuned' }, spec: { config: [opaque('class')] } },
  { metadata: { name: 'broken' }, spec: cel('device.attributes["d"].index') },
];
const exactly = (more = {}, name = 'r') => ({ name, exactly: { deviceClassName: 'gpu', ...more } });
const firstOf = (...all) => ({
  name: 'r',
  firstAvailable: all.map((more, at) => ({ name: `s${at}`, deviceClassName: 'gpu', ...more })),
});
const claim = (requests, more = {}, name = 'c', status = {}) => ({
  metadata: { namespace: 'default', name, uid: name },
  spec: { devices: { requests, ...more } },
  status,
});
const holding = (device, more = {}) =>
  claim([], {}, 'other', { allocation: { devices: { results: [{ driver: 'd', pool: 'p', device, ...more }] } } });
const slice = (indexes, pool = {}, where = { nodeName: 'n' }, driver = 'd') => ({
  metadata: { name: `s${indexes}` },
  spec: {
    driver,
    ...where,
    pool: { name: 'p', generation: 1, resourceSliceCount: 1, ...pool },
    devices: indexes.map((at) => ({
      name: `g${at}`,
      attributes: { index: { int: at }, numa: { int: at % 2 } },
      capacity: { memory: { value: `${at}Gi` } },
    })),
  },
});
const upTo = (count) => slice([...Array(count).keys()]);
const four = [upTo(4)];
const ALL = { allocationMode: 'All' };
const sameNuma = (requests) => ({ constraints: [{ matchAttribute: 'd/numa', requests }] });

function setUp(claims, slices, nodes = [node('n', { labels: { zone: 'a' } })], taintRules = []) {
  const own = claims.filter(({ metadata }) => metadata.name !== 'other');
  const resourceClaims = own.map(({ metadata: { name } }) => ({ name, resourceClaimName: name }));
  const info = newPodInfo(pod('p', { spec: { resourceClaims } }));
  const view = viewOf(nodes, {}, { devices: new PodClaimsCache(devicesOf(claims, slices, classes, taintRules)) });
  const podClaims = () => view.devices.of(info.pod, 200_000);
  const allocations = () => [...podClaims().fit(nodes[0]).allocations.values()];
  const attempt = (profile = defaultProfile) => new SchedulingCycle(profile, () => 0).attempt(info, view);
  return { info, view, podClaims, allocations, attempt };
}

/** The devices of each claim, or the refusal with its details. */
function outcome(claims, slices, profile?) {
  const { attempt, allocations } = setUp(claims, slices);
  const { kind, refusals, explain, preFilterMessage } = attempt(profile);
  if (kind === 'placed') {
    const text = ({ devices }) => devices.results.map(({ request, device }) => `${request}=${device}`).join(' ');
    return allocations().map(text).join(' | ');
  }
  const refusal = refusals.get(0);
  return (
    preFilterMessage ?? (refusal.isError ? `error: ${refusal.reasons}` : `${refusal.reasons} (${explain(0, refusal)})`)
  );
}

describe('allocation', () => {
  const admin = { adminAccess: true };
  const halves = [0, 1].map((at) => slice([at], { resourceSliceCount: 2 }));
  it.each([
    ['takes the first device', [claim([exactly()])], four, 'r=g0'],
    ['takes as many as count', [claim([exactly({ count: 3 })])], four, 'r=g0 r=g1 r=g2'],
    ['needs none for a claim without requests', [claim([])], [], ''],
    ["applies the class's selectors", [claim([exactly()])], [slice([0], {}, undefined, 'a'), slice([1])], 'r=g1'],
    ['compares quantities', [claim([exactly(cel('device.capacity["d"].memory == quantity("2048Mi")'))])], four, 'r=g2'],
    ['skips a device in use', [claim([exactly()]), holding('g0')], four, 'r=g1'],
    ['does not count admin access as use', [claim([exactly()]), holding('g0', admin)], four, 'r=g0'],
    [
      'gives admin access to devices in use',
      [claim([exactly({ ...admin, count: 2 })]), holding('g0')],
      four,
      'r=g0 r=g1',
    ],
    ['gives a claim no device twice', [claim([exactly(admin, 'a'), exactly(admin, 'b')])], four, 'a=g0 b=g1'],
    ['backtracks between claims', [claim([exactly()]), claim([exactly(index('== 0'))], {}, 'e')], four, 'r=g1 | r=g0'],
    ['takes all that match', [claim([exactly({ ...ALL, ...index('> 1') })]), holding('g0')], four, 'r=g2 r=g3'],
    ['matches an attribute', [claim([exactly({ count: 2 })], sameNuma())], four, 'r=g0 r=g2'],
    ['backtracks for a constraint', [claim([exactly({}, 'a'), exactly(index('== 3'))], sameNuma())], four, 'a=g1 r=g3'],
    [
      'constrains only the named requests',
      [claim([exactly({}, 'a'), exactly({ count: 2 })], sameNuma(['r']))],
      four,
      'a=g0 r=g1 r=g3',
    ],
    ['prefers the first subrequest', [claim([firstOf(index('== 3'), {})])], four, 'r/s0=g3'],
    ['falls back to a later subrequest', [claim([firstOf({ count: 5 }, { count: 2 })])], four, 'r/s1=g0 r/s1=g1'],
    [
      'constrains subrequests by their parent',
      [claim([firstOf({ count: 3 }, { count: 2 })], sameNuma(['r']))],
      four,
      'r/s1=g0 r/s1=g2',
    ],
    ['skips a subrequest over the limit of a claim', [claim([firstOf({ count: 33 }, {})])], [upTo(40)], 'r/s1=g0'],
    ['uses the newest generation', [claim([exactly()])], [slice([0]), slice([1], { generation: 2 })], 'r=g1'],
    ['joins the slices of a pool', [claim([exactly(ALL)])], halves, 'r=g0 r=g1'],
    ['passes an invalid pool', [claim([exactly()])], [slice([0, 0]), slice([1], { name: 'q' })], 'r=g1'],
    [
      'evaluates no more selectors than it needs',
      [claim([exactly(index('== 0 || device.attributes["d"].no'))])],
      four,
      'r=g0',
    ],
  ])('%s', (_, claims, slices, expected) => expect(outcome(claims, slices)).toBe(expected));

  const cannot = (details) => `cannot allocate all claims (${details})`;
  const noDevices = 'claim c, request r: the node has no devices';
  const together = cannot('no choice of free devices meets all requests and constraints at once');
  const error = (text) => `error: claim default/c${text}`;
  it.each([
    [
      'a missing class',
      [claim([firstOf({}, { deviceClassName: 'no' })])],
      four,
      'request r/s1: device class no does not exist',
    ],
    ['devices of another node', [claim([exactly()])], [slice([0], {}, { nodeName: 'm' })], cannot(noDevices)],
    [
      'too few devices',
      [claim([exactly({ count: 3, ...index('< 3') })]), holding('g0')],
      four,
      cannot('claim c, request r needs 3 of 4 devices: 2 free and matching, 1 in use, 1 not matching'),
    ],
    [
      'all, with one in use',
      [claim([exactly(ALL)]), holding('g2')],
      four,
      cannot('claim c, request r needs all matching devices: 4 of 4 match, 1 of them in use'),
    ],
    [
      'all, with none matching',
      [claim([exactly({ ...ALL, ...index('> 9') })])],
      four,
      cannot('claim c, request r needs all matching devices: 0 of 4 match, 0 of them in use'),
    ],
    ['all and one more', [claim([exactly()]), claim([exactly(ALL)], {}, 'e')], four, together],
    ['an unmet constraint', [claim([exactly({ count: 3 })], sameNuma())], four, together],
    [
      'a constraint on a missing attribute',
      [claim([exactly()], { constraints: [{ matchAttribute: 'e/numa' }] })],
      four,
      together,
    ],
    ['an incomplete pool', [claim([exactly()])], [halves[0]], cannot(`${noDevices}; pool d/p is being updated`)],
    [
      'a device name twice',
      [claim([exactly()])],
      [slice([0, 0])],
      `invalid resource pools were encountered (${noDevices}; pool d/p is invalid)`,
    ],
    [
      'all of an incomplete pool',
      [claim([exactly(ALL)])],
      [halves[0]],
      error(', request r: asks for all devices, but resource pool d/p is currently being updated'),
    ],
    [
      'all against a constraint',
      [claim([exactly(ALL)], sameNuma())],
      four,
      error(', request r: cannot add device d/p/g1 because a claim constraint would not be satisfied'),
    ],
    [
      'more than 32 devices',
      [claim([exactly(ALL)])],
      [upTo(33)],
      error(': number of requested devices 33 exceeds the claim limit of 32'),
    ],
    [
      'a selector that fails',
      [claim([exactly(cel('device.attributes["d"].no == 1'))])],
      four,
      error(
        ': selector #0 on device d/p/g0: CEL runtime error: no such key: no. consider using CEL optional chaining (.? followed by orValue()) or guarding the check with has() for optional fields',
      ),
    ],
    [
      'a selector that is no condition',
      [claim([exactly({ deviceClassName: 'broken' })])],
      four,
      'error: class broken: selector #0 on device d/p/g0: CEL runtime error: CEL result could not be converted to bool',
    ],
    [
      'a search without end',
      [claim([exactly({ count: 16 })]), claim([exactly({ count: 17 })], {}, 'e')],
      [upTo(32)],
      'timed out trying to allocate devices (the search was stopped after 200000 steps)',
    ],
  ])('refuses %s', (_, claims, slices, expected) => expect(outcome(claims, slices)).toBe(expected));

  it('stops sooner with a shorter filterTimeout', () => {
    const profile = makeProfile({ pluginConfig: [{ name: 'DynamicResources', args: { filterTimeout: '1ms' } }] });
    expect(outcome([claim([exactly({ count: 30 })])], [upTo(32)], profile)).toMatch(/^timed out/);
  });

  const rule = { key: 'zone', operator: 'In', values: ['a'] };
  const inZone = { nodeSelector: { nodeSelectorTerms: [{ matchExpressions: [rule] }] } };
  const onNode = { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['n'] }] }] };
  it.each([
    [{ allNodes: true }, { allNodes: true }, undefined],
    [inZone, inZone, inZone.nodeSelector],
    [inZone, { nodeName: 'n' }, onNode],
  ])('limits devices of %j and %j to the nodes that reach both', (first, second, expected) => {
    const { allocations } = setUp([claim([exactly(ALL)])], [slice([0], {}, first), slice([1], { name: 'q' }, second)]);
    expect(allocations()[0].nodeSelector).toEqual(expected);
  });

  it('passes on the configuration of classes and of the chosen requests', () => {
    const config = [opaque('all'), ...['r/s0', 'r/s1'].map((name) => ({ requests: [name], ...opaque(name) }))];
    const requests = [firstOf({ count: 9 }, { deviceClassName: 'tuned' }), exactly({}, 'a')];
    expect(setUp([claim(requests, { config })], four).allocations()[0].devices.config).toEqual([
      { source: 'FromClass', requests: ['r/s1'], ...opaque('class') },
      { source: 'FromClaim', ...opaque('all') },
      { source: 'FromClaim', requests: ['r/s1'], ...opaque('r/s1') },
    ]);
  });
});

describe('DynamicResources', () => {
  const nodes = [node('n'), node('m')];
  const onM = slice([7], { name: 'q' }, { nodeName: 'm' });

  it('prefers the node that meets the earlier subrequest', () => {
    expect(setUp([claim([firstOf(index('== 7'), {})])], [...four, onM], nodes).attempt().nodeName).toBe('m');
  });

  it('fails on all nodes if a selector fails on one', () => {
    const selector = index('== 7 || device.attributes["d"].no');
    expect(setUp([claim([exactly(selector)])], [...four, onM], nodes.toReversed()).attempt().kind).toBe('refused');
  });

  it.each([
    [[], 'c'],
    [[{ uid: 'uid-p' }], 'c'],
    [[{ uid: 'another' }], undefined],
  ])('follows an allocated claim, and with the consumers %j may deallocate %s', (reservedFor, name) => {
    const nodeSelector = {
      nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['m'] }] }],
    };
    const { attempt, podClaims, info } = setUp(
      [claim([], {}, 'c', { allocation: { nodeSelector }, reservedFor })],
      [],
      nodes,
    );
    const { nodeName, refusals } = attempt();
    expect([nodeName, refusals.get(0).reasons]).toEqual(['m', ['resourceclaim not available on the node']]);
    expect(podClaims().deallocatable(info.pod)?.metadata.name).toBe(name);
  });

  const plugin = dynamicResources({ nodeStepsMax: 1 });
  const generated = { resourceClaimTemplateName: 't' };
  it.each([
    [{ resourceClaimName: 'c' }, [], undefined],
    [{ resourceClaimName: 'no' }, [], 'resourceclaim.resource.k8s.io "no" not found'],
    [{ resourceClaimName: 'going' }, [], 'resourceclaim "going" is being deleted'],
    [generated, [], 'pod "default/p": ResourceClaim not created yet'],
    [generated, [{ name: 'e' }], undefined],
    [
      generated,
      [{ name: 'e', resourceClaimName: 'c' }],
      'ResourceClaim default/c was not created for pod default/p (pod is not owner)',
    ],
  ])('with %j and the statuses %j a pod waits for: %s', (entry, resourceClaimStatuses, expected) => {
    const going = { ...claim([]), metadata: { namespace: 'default', name: 'going', deletionTimestamp: 'now' } };
    const one = {
      ...pod('p', { spec: { resourceClaims: [{ name: 'e', ...entry }] } }),
      status: { resourceClaimStatuses },
    };
    expect(plugin.waitsFor(newPodInfo(one), setUp([claim([]), going], []).view)).toBe(expected);
  });

  it.each([
    [{ kind: 'devices-changed' }, true],
    [{ kind: 'devices-changed', claimKey: 'default/c' }, true],
    [{ kind: 'devices-changed', claimKey: 'default/e' }, false],
    [{ kind: 'node-added' }, true],
    [{ kind: 'pod-left' }, false],
  ])('after %j a pod is tried again: %s', (event, expected) => {
    expect(plugin.mayHelp(event, setUp([claim([])], []).info)).toBe(expected);
  });
});

it.each([
  [{ device: 'g0' }, 'NoSchedule', [], 'g1'],
  [{ device: 'g0' }, 'None', [], 'g0'],
  [{ device: 'g0', pool: 'other' }, 'NoSchedule', [], 'g0'],
  [undefined, 'NoSchedule', [], 'g0'],
  [{}, 'NoExecute', [{ key: 'worn', operator: 'Exists' }], 'g0'],
])(
  'with a DeviceTaintRule for %j and the effect %s, a claim that tolerates %j gets %s',
  (deviceSelector, effect, tolerations, device) => {
    const rule = { spec: { deviceSelector, taint: { key: 'worn', effect } } };
    const { allocations } = setUp([claim([exactly({ tolerations })])], four, undefined, [rule]);
    expect(allocations()[0].devices.results).toMatchObject([{ device }]);
  },
);
