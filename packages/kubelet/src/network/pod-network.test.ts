import type { Node, Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { type NetworkPlugin, PeerRouteError } from './network-plugin.ts';
import type { NodeRoute } from './plan/node-routes.ts';
import type { NodeRules } from './plan/node-ruleset.ts';
import { PodNetwork } from './pod-network.ts';

const node = (name: string, podCIDR: string, address: string): Node => ({
  metadata: { name },
  spec: { podCIDR },
  status: { addresses: [{ type: 'InternalIP', address }] },
});

it('PodNetwork keeps a former kubelet’s routes, which are in use, until it has listed the nodes', async () => {
  const told: (readonly NodeRoute[])[] = [];
  const networkPlugin: NetworkPlugin = {
    prepare: async () => {},
    attach: async () => {},
    reattach: async () => {},
    detach: async () => {},
    setRoutes: async (routes) => void told.push(routes),
    setRules: async () => {},
  };
  const network = new PodNetwork({ networkPlugin, nodeName: 'n1', clusterCidrs: [], stateFile: undefined });
  await network.start();
  await network.setPodCidrs(['10.244.1.0/24']);
  expect(network.problem).toBeUndefined();
  expect(told).toEqual([]);
  await network.setNodes([node('n1', '10.244.1.0/24', '10.0.0.1'), node('n2', '10.244.2.0/24', '10.0.0.2')]);
  expect(told).toEqual([[{ cidr: '10.244.2.0/24', via: '10.0.0.2' }]]);
});

it('PodNetwork keeps a former kubelet’s rules until it knows the host ports of the pods that run', async () => {
  const told: NodeRules[] = [];
  const networkPlugin: NetworkPlugin = {
    prepare: async () => {},
    attach: async () => {},
    reattach: async () => {},
    detach: async () => {},
    setRoutes: async () => {},
    setRules: async (rules) => void told.push(...rules),
  };
  const network = new PodNetwork({ networkPlugin, nodeName: 'n1', clusterCidrs: [], stateFile: undefined });
  await network.setPodCidrs(['10.244.1.0/24']);
  await network.setNodes([node('n1', '10.244.1.0/24', '10.0.0.1')]);
  expect(told).toEqual([]);
  const sandbox = {
    id: 's',
    podUid: 'u',
    attempt: 0,
    ready: true,
    ips: ['10.244.1.7'],
    hostNetwork: false,
    createdAtMs: 0,
  };
  const running = { uid: 'u', namespace: 'ns', name: 'p', sandboxes: [sandbox], containers: [] };
  const pod: Pod = {
    metadata: { uid: 'u' },
    spec: { containers: [{ name: 'c', ports: [{ containerPort: 80, hostPort: 8080 }] }] },
  };
  network.recover([running]);
  await network.recoverPorts([pod]);
  expect(told.at(-1)?.hostPorts).toMatchObject([{ hostPort: 8080, podIp: '10.244.1.7' }]);
});

it('PodNetwork checks the links of recovered pods once', async () => {
  const attached: unknown[] = [];
  const networkPlugin: NetworkPlugin = {
    prepare: async () => {},
    attach: async () => {},
    reattach: async (sandboxes) => void attached.push(...sandboxes),
    detach: async () => {},
    setRoutes: async () => {},
    setRules: async () => {},
  };
  const network = new PodNetwork({ networkPlugin, nodeName: 'n1', clusterCidrs: [], stateFile: undefined });
  const found = (id: string, ip: string) => {
    const sandbox = { id, podUid: id, attempt: 0, ready: true, ips: [ip], pid: 7, hostNetwork: false, createdAtMs: 0 };
    return { uid: id, namespace: 'ns', name: id, sandboxes: [sandbox], containers: [] };
  };
  network.recover([found('a', '10.244.1.7'), found('b', '10.244.1.8')]);
  await network.release('b', found('b', '10.244.1.8').sandboxes);
  await network.setPodCidrs(['10.244.1.0/24']);
  await network.setNodes([node('n1', '10.244.1.0/24', '10.0.0.1')]);
  await network.setNodes([node('n1', '10.244.1.0/24', '10.0.0.1')]);
  expect(attached).toEqual([{ id: 'a', pid: 7, ips: ['10.244.1.7'] }]);
});

it('PodNetwork serves both families alike: addresses, routes, masquerading and host ports', async () => {
  const routes: (readonly NodeRoute[])[] = [];
  const rules: (readonly NodeRules[])[] = [];
  const networkPlugin: NetworkPlugin = {
    prepare: async () => {},
    attach: async () => {},
    reattach: async () => {},
    detach: async () => {},
    setRoutes: async (wanted) => void routes.push(wanted),
    setRules: async (wanted) => void rules.push(wanted),
  };
  const clusterCidrs = ['10.244.0.0/16', 'fd00:10:244::/56'];
  const network = new PodNetwork({ networkPlugin, nodeName: 'n1', clusterCidrs, stateFile: undefined });
  await network.recoverPorts([]);
  await network.setPodCidrs(['10.244.1.0/24', 'fd00:10:244:1::/64']);
  const other: Node = {
    metadata: { name: 'n2' },
    spec: { podCIDRs: ['10.244.2.0/24', 'fd00:10:244:2::/64'] },
    status: { addresses: ['10.0.0.2', 'fd00::2'].map((address) => ({ type: 'InternalIP', address })) },
  };
  await network.setNodes([other]);
  expect(routes).toEqual([
    [{ cidr: '10.244.2.0/24', via: '10.0.0.2' }],
    [{ cidr: 'fd00:10:244:2::/64', via: 'fd00::2' }],
  ]);
  const ips = await network.reserve('u');
  expect(ips).toEqual(['10.244.1.2', 'fd00:10:244:1::2']);
  const ports = [
    { containerPort: 80, hostPort: 8080 },
    { containerPort: 81, hostPort: 8081, hostIP: '::' },
  ];
  const pod: Pod = { metadata: { uid: 'u' }, spec: { containers: [{ name: 'c', ports }] } };
  await network.attach(pod, { id: 's', pid: 7, ips });
  const [v4, v6] = rules.at(-1) ?? [];
  expect(v4?.cluster).toEqual(['10.244.2.0/24', '10.0.0.2', '10.244.0.0/16']);
  expect(v6?.cluster).toEqual(['fd00:10:244:2::/64', 'fd00::2', 'fd00:10:244::/56']);
  expect(v4?.hostPorts.map(({ hostPort, podIp }) => [hostPort, podIp])).toEqual([[8080, '10.244.1.2']]);
  expect(v6?.hostPorts.map(({ hostPort, podIp }) => [hostPort, podIp])).toEqual([
    [8080, 'fd00:10:244:1::2'],
    [8081, 'fd00:10:244:1::2'],
  ]);
});

/** A network that works, on a kernel whose parts the test can replace. */
async function working(more = {}) {
  const nothing = async () => {};
  const networkPlugin = {
    prepare: nothing,
    attach: nothing,
    detach: nothing,
    setRoutes: nothing,
    setRules: nothing,
    ...more,
  };
  const network = new PodNetwork({ networkPlugin, nodeName: 'n1', clusterCidrs: [], stateFile: undefined });
  await network.start();
  await network.recoverPorts([]);
  await network.setPodCidrs(['10.244.1.0/24']);
  await network.setNodes([]);
  return { networkPlugin, network };
}
const refuse = () => Promise.reject(new Error('nft refused'));
const notReady =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: nft refused';

it('PodNetwork is not ready from its start while the node cannot be prepared', async () => {
  const networkPlugin = { prepare: refuse, setRoutes: async () => {} };
  const network = new PodNetwork({ networkPlugin, nodeName: 'n1', clusterCidrs: [], stateFile: undefined });
  await network.start();
  await expect(network.setPodCidrs(['10.244.1.0/24'])).rejects.toThrow('nft refused');
  expect(network.problem).toBe(notReady);
  networkPlugin.prepare = async () => {};
  await network.setNodes([]);
  expect(network.problem).toBeUndefined();
});

it.each(['setRules', 'setRoutes'])('PodNetwork is not ready after %s has failed twice, and recovers', async (part) => {
  const { networkPlugin, network } = await working();
  networkPlugin[part] = refuse;
  for (const problem of [undefined, notReady]) {
    await expect(network.setNodes([])).rejects.toThrow('nft refused');
    expect(network.problem).toBe(problem);
  }
  networkPlugin[part] = async () => {};
  await network.setNodes([]);
  expect(network.problem).toBeUndefined();
});

it('PodNetwork stays ready, and writes its rules, while the route to another node cannot be set', async () => {
  const { networkPlugin, network } = await working();
  let written = 0;
  networkPlugin.setRoutes = () => Promise.reject(new PeerRouteError('invalid gateway'));
  networkPlugin.setRules = async () => void written++;
  for (const _ of [1, 2]) {
    await expect(network.setNodes([])).rejects.toThrow('invalid gateway');
  }
  expect([network.problem, written]).toEqual([undefined, 2]);
});

it.each([
  ['a hostIP that is no address', '1.2.3.4 accept', {}, 'hostIP "1.2.3.4 accept" is not an IP address'],
  ['a node without a firewall', '', { noHostPorts: () => 'no nft' }, 'cannot publish host ports: no nft'],
  [
    'a rule that is refused',
    '',
    { setRules: async ([{ hostPorts }]) => hostPorts.length > 0 && refuse() },
    'nft refused',
  ],
])('PodNetwork fails the pod and not the node for %s', async (_, hostIP, more, message) => {
  const { network } = await working(more);
  const pod = {
    metadata: { uid: 'u' },
    spec: { containers: [{ ports: [{ containerPort: 80, hostPort: 80, hostIP }] }] },
  };
  for (const id of ['first', 'second']) {
    await expect(network.attach(pod, { id, pid: 7, ips: ['10.244.1.2'] })).rejects.toThrow(message);
  }
  expect(network.problem).toBeUndefined();
});

it.each([
  ['bridge portmap', 'set'],
  ['ptp cilium-cni', 'set'],
  ['flannel portmap', 'removed'],
  ['weave-net', 'removed'],
])('with the CNI plugins %s the routes between nodes are %s', async (types, outcome) => {
  const calls = [];
  const networkPlugin = { prepare() {}, setRoutes: () => calls.push('set'), removeRoutes: () => calls.push('removed') };
  const cni = { network: async () => ({ plugins: types.split(' ').map((type) => ({ type })) }) };
  const network = new PodNetwork({ networkPlugin, cni, nodeName: 'n1', clusterCidrs: [], stateFile: undefined });
  await network.setPodCidrs(['10.244.1.0/24']);
  await network.setNodes([node('n2', '10.244.2.0/24', '10.0.0.2')]);
  expect(calls).toEqual([outcome]);
});
