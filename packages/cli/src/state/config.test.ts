import { clusterLayout } from '@wherry/clusters/home';
import { seededRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { configure } from '../lifecycle/configure.ts';
import { type ClusterConfig, checkFlags, defaultPorts, nodeNames, type UpFlags } from './config.ts';

const one = { stores: 1, apiservers: 1, schedulers: 1, controllerManagers: 1 };
const recorded: ClusterConfig = {
  name: 'default',
  ...one,
  nodes: 3,
  runtime: 'docker',
  profile: 'fast',
  ports: defaultPorts,
};
const subnet = { cidr: '172.30.0.0/24', gateway: '172.30.0.1' };
/** Does not probe this machine. */
const known = { held: new Set<string>(), random: seededRandom(1), isFree: async () => true };
const noEngine = async () => ({ kind: 'unavailable', reason: 'this is darwin' }) as const;

test.each<{ flags: UpFlags; refused: RegExp }>([
  {
    flags: { stores: 3 },
    refused: /^Cannot change the store of cluster "default" from 1 to 3 members: .* another --name/,
  },
  { flags: { stores: 2 }, refused: /^Cannot start 2 stores: a store has 1, 3, 5 or 7 members/ },
  { flags: { apiservers: 10 }, refused: /^Cannot start 10 API servers: at most 9/ },
  { flags: { apiservers: 0 }, refused: /^Cannot start 0 API servers: a cluster needs one/ },
  { flags: { dns: 0 }, refused: /--dns 1/ },
  { flags: { nodes: 101 }, refused: /at most 100/ },
  { flags: { hollowNodes: 10_001 }, refused: /^Cannot start 10001 hollow nodes: at most 10000/ },
  { flags: { nodes: 1 }, refused: /^Cannot shrink cluster "default" from 3 nodes to 1/ },
  { flags: { runtime: 'hollow' }, refused: /^Cannot change the runtime/ },
  { flags: { ipFamily: 'dual' }, refused: /^Cannot change the IP family of cluster "default" from ipv4 to dual/ },
])('checkFlags refuses $flags', ({ flags, refused }) => {
  expect(() => checkFlags(flags, recorded)).toThrow(refused);
});

test('checkFlags accepts unchanged values, and more nodes', () => {
  for (const flags of [
    {},
    { stores: 1, nodes: 3 },
    { nodes: 5 },
    { runtime: 'docker' },
    { apiservers: 2, schedulers: 3 },
  ] as const) {
    checkFlags(flags, recorded);
  }
  checkFlags({ nodes: 0, stores: 7, runtime: 'hollow' }, undefined);
});

test('configure keeps recorded values and applies the flags', async () => {
  const config = await configure(
    'default',
    { nodes: 4, port: 7443, runtime: 'hollow' },
    { ...recorded, nodes: 0, subnet, controllerAccounts: false },
    known,
    noEngine,
  );
  expect(config).toEqual({
    name: 'default',
    controllerAccounts: false,
    failures: 'upstream',
    ...one,
    nodes: 4,
    runtime: 'hollow',
    profile: 'fast',
    ports: { ...defaultPorts, apiserver: 7443 },
    subnet,
  });
});

test('configure needs no engine when there are no nodes', async () => {
  const engine = () => Promise.reject(new Error('must not be asked'));
  expect(await configure('default', { nodes: 0 }, undefined, known, engine)).toMatchObject({
    nodes: 0,
    profile: 'upstream',
  });
});

test('configure falls back to hollow nodes with a reason, unless Docker was requested', async () => {
  expect(await configure('default', {}, undefined, known, noEngine)).toMatchObject({
    runtime: 'hollow',
    hollowReason: 'this is darwin',
  });
  await expect(configure('default', { runtime: 'docker' }, undefined, known, noEngine)).rejects.toThrow(
    /^Cannot run nodes on Docker: this is darwin/,
  );
});

test('configure gives hollow nodes their own process and a wide pod CIDR, which it keeps', async () => {
  const bare = { nodes: 0 } as const;
  const before = await configure('default', bare, undefined, known, noEngine);
  expect(before).not.toHaveProperty('hollowNodes');
  expect(before).not.toHaveProperty('clusterCidr');
  const many = await configure('default', { ...bare, hollowNodes: 1000 }, before, known, noEngine);
  expect(many).toMatchObject({ hollowNodes: 1000, clusterCidr: '10.192.0.0/10' });
  expect(many.ports.hollowProcess).toBeGreaterThan(0);
  const kept = await configure('default', {}, many, known, noEngine);
  expect(kept).toEqual(many);
  const none = await configure('default', { hollowNodes: 0 }, many, known, noEngine);
  expect(none).not.toHaveProperty('hollowNodes');
  expect(none).toMatchObject({ clusterCidr: '10.192.0.0/10', ports: { hollowProcess: many.ports.hollowProcess } });
});

test('configure raises the store’s quota above 1,000 hollow nodes, and keeps it with fewer', async () => {
  const small = await configure('default', { nodes: 0, hollowNodes: 1000 }, undefined, known, noEngine);
  expect(small).not.toHaveProperty('storeQuotaBytes');
  const large = await configure('default', { hollowNodes: 1001 }, small, known, noEngine);
  const shrunk = await configure('default', { hollowNodes: 0 }, large, known, noEngine);
  expect([large.storeQuotaBytes, shrunk.storeQuotaBytes]).toEqual([8 * 2 ** 30, 8 * 2 ** 30]);
});

test('configure keeps the vertical pod autoscaler until it is disabled', async () => {
  const before = await configure('default', { nodes: 0 }, undefined, known, noEngine);
  expect(before.ports).not.toHaveProperty('verticalPodAutoscaler');
  const on = await configure('default', { verticalPodAutoscaler: true }, before, known, noEngine);
  expect(on).toMatchObject({ verticalPodAutoscaler: true, ports: { verticalPodAutoscaler: expect.any(Number) } });
  expect(await configure('default', {}, on, known, noEngine)).toEqual(on);
  const off = await configure('default', { verticalPodAutoscaler: false }, on, known, noEngine);
  expect(off).not.toHaveProperty('verticalPodAutoscaler');
});

test('configure gives a dual-stack cluster IPv6 networks, and keeps them', async () => {
  const dual = { ...known, hasIpv6: true };
  const first = await configure('default', { nodes: 0, ipFamily: 'dual' }, undefined, dual, noEngine);
  expect(first.ipv6).toEqual({ clusterCidr: 'fd00:10:244::/56' });
  expect(await configure('default', {}, first, dual, noEngine)).toEqual(first);
  expect(() => checkFlags({ ipFamily: 'ipv4' }, first)).toThrow(/from dual to ipv4/);
  const many = await configure('default', { hollowNodes: 1000 }, first, dual, noEngine);
  expect(many.ipv6).toEqual({ clusterCidr: 'fd00:10:244::/48' });
  await expect(configure('default', {}, first, { ...known, hasIpv6: false }, noEngine)).rejects.toThrow(
    /^Cannot start the dual-stack cluster "default": this machine has no IPv6/,
  );
  expect(await configure('default', { nodes: 0 }, undefined, dual, noEngine)).not.toHaveProperty('ipv6');
});

test('nodeNames counts from one', () => {
  expect(nodeNames({ nodes: 2 })).toEqual(['node-1', 'node-2']);
});

test.each(['', 'Default', 'a_b', '-a', 'a'.repeat(31), 'engine', '../x'])(
  'clusterLayout refuses the name "%s"',
  (name) => {
    expect(() => clusterLayout('/home', name)).toThrow(/Cannot name a cluster/);
  },
);
