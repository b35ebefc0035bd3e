// The pod network on a cloud's network (cloud-network.ts). vm-1 is set up by hand; the others join, with no flag for it.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { ensureBusybox } from '../../harness/debian.ts';
import { eventually } from '../../harness/eventually.ts';
import { KubectlUser } from '../../harness/kubectl-user.ts';
import { removeControlGroup, unmountBelow } from '../../harness/leftover-processes.ts';
import { longTimersOf } from '../../harness/long-timers.ts';
import { echoPods, fetchInPod, isReady } from '../docker/echo-app.ts';
import {
  buildCloud,
  CLOUD_GROUP,
  cloudPlaces,
  inRouter,
  LINK_MTU,
  placeAt,
  removeCloud,
  setAddresses,
} from './cloud-network.ts';
import { Host } from './host.ts';
import { joinArguments } from './hosts-cluster.ts';
import { cutPower } from './leftovers.ts';

const folder = join(tmpdir(), 'wherry-cloud');
const namespace = 'default';
const cluster = new (class extends KubectlUser {
  kubeconfig = join(folder, 'vm-1/etc/kubeconfig');
  home = folder;
})();
let [first, second, third]: Host[] = [];

const manifest = `
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: echo}
spec:
  selector: {matchLabels: {app: echo}}
  template:
    metadata: {labels: {app: echo}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: echo
        image: wherry/echo:1
        readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1, timeoutSeconds: 60}
---
apiVersion: v1
kind: Service
metadata: {name: echo}
spec:
  type: NodePort
  ipFamilyPolicy: RequireDualStack
  selector: {app: echo}
  ports: [{port: 80, targetPort: 8080, nodePort: 30080}]
`;

async function wherry(host: Host, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await host.wherry(args);
  if (code !== 0) {
    throw new Error(`wherry ${args.join(' ')} on ${host.place.name}: ${stderr}${stdout}`);
  }
  return stdout;
}

async function joinAs(host: Host, { name, address, ipv6 } = host.place): Promise<void> {
  const line = await wherry(first, 'token', 'create', '--print-join-command', '--kubeconfig', cluster.kubeconfig);
  await wherry(host, 'join', ...joinArguments(line), '--node-name', name, '--node-ip', `${address},${ipv6}`);
}

/** The Ready pods, in the order of their nodes. */
const podsOn = (count: number) =>
  eventually(`${count} pods are Ready`, async () => {
    const pods = (await echoPods(cluster, namespace)).filter(isReady);
    expect(pods).toHaveLength(count);
    return pods.toSorted((a, b) => a.spec.nodeName.localeCompare(b.spec.nodeName, 'en'));
  });

const inPod = (pod, ...command: string[]) =>
  eventually('exec', () => cluster.kubectlOk(['exec', pod.metadata.name, '--', ...command]));
const mtuOf = async (pod) => Number(await inPod(pod, 'cat', '/sys/class/net/eth0/mtu'));
/** The request fills several packets. */
const ask = (from, host: string) =>
  fetchInPod(cluster, namespace, from.metadata.name, `http://${host}/?${'x'.repeat(9000)}`);
const hostsOf = (addresses: string[], port: number) =>
  addresses.map((ip) => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`);
const podHosts = (pod) =>
  hostsOf(
    pod.status.podIPs.map(({ ip }) => ip),
    8080,
  );

async function reaches(from, to): Promise<void> {
  expect(podHosts(to)).toHaveLength(2);
  for (const host of podHosts(to)) {
    await eventually(`${from.spec.nodeName} reaches ${host}`, async () =>
      expect(await ask(from, host)).toContain(to.metadata.name),
    );
  }
}

async function doctorSays(host: Host, verdict: string, text: RegExp): Promise<void> {
  await eventually(`doctor on ${host.place.name}`, async () => {
    const { checks } = JSON.parse((await host.wherry(['doctor', '-o', 'json'])).stdout);
    const check = checks.find(({ name }) => name === 'network');
    expect([check.verdict, `${check.finding}. ${check.cure}`]).toEqual([verdict, expect.stringMatching(text)]);
  });
}

/** Does what doctor's cure says. */
async function choose(podNetwork: string): Promise<void> {
  const file = join(first.etc, 'kubelet.env');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<=^WHERRY_POD_NETWORK=).*/m, podNetwork));
  const listeners = () => first.run('ss', '-Hltnp', 'sport = :10250');
  process.kill(Number(/pid=(\d+)/.exec(await listeners())[1]), 'SIGKILL');
  await eventually('the kubelet has ended', async () => expect(await listeners()).toBe(''));
  await first.start('kubelet');
}

const tunnelState = (host: Host) =>
  host.run('sh', '-c', 'ip -4 route; ip -6 route; ip neigh show nud permanent; bridge fdb');

async function removeEverything(): Promise<void> {
  for (const place of cloudPlaces) {
    await cutPower(place);
  }
  await unmountBelow(folder);
  await removeCloud();
  await removeControlGroup(CLOUD_GROUP);
  rmSync(folder, { recursive: true, force: true });
}

beforeAll(async () => {
  await ensureBusybox();
  await removeEverything();
  mkdirSync(folder, { recursive: true });
  await buildCloud();
  [first, second, third] = cloudPlaces.map((place) => new Host(place, folder));
  for (const host of [first, second, third]) {
    await host.startEngine();
    await host.makeSamples();
  }
  const { name, address, ipv6 } = first.place;
  const pki = (...args: string[]) => wherry(first, 'pki', ...args, '--out', first.etc);
  const server = ['--server', `https://${address}:6443`];
  const clients = ['scheduler', 'controller-manager', 'dns'] as const;
  await pki('init', '--apiserver-address', address);
  await pki('store', name, '--address', address);
  await pki('node', name, '--address', address, '--address', ipv6, ...server);
  for (const daemon of clients) {
    await pki('kubeconfig', daemon, ...server, '--file', join(first.etc, 'kubeconfigs', `${daemon}.conf`));
  }
  await first.install(['store', 'apiserver', ...clients, 'kubelet', 'proxy'], [first.place]);
  for (const daemon of ['store', 'apiserver'] as const) {
    await first.start(daemon, longTimersOf[daemon]);
  }
  await wherry(first, 'addons', 'apply', '--kubeconfig', cluster.kubeconfig);
  for (const daemon of [...clients, 'kubelet', 'proxy'] as const) {
    await first.start(daemon, longTimersOf[daemon]);
  }
  await joinAs(second);
  await cluster.apply(manifest);
});
afterEach(({ task }) => {
  if (task.result?.state === 'fail') {
    console.error([first, second, third].map((host) => host.logTails(5)).join('\n'));
  }
});
afterAll(async () => {
  for (const host of [first, second, third]) {
    host?.reportLogs();
  }
  await removeEverything();
});

it('doctor finds that routes within a subnet do not work, and names the cure', async () => {
  const [one, two] = await podsOn(2);
  expect(await mtuOf(two)).toBe(LINK_MTU);
  await expect(ask(one, podHosts(two)[0])).rejects.toThrow('TimeoutError');
  await doctorSays(first, 'fail', /drops packets with pod addresses .* 10\.213\.81\.12.*--pod-network=vxlan/);
});

it('the flag on one host moves the other and the running pods to VXLAN', async () => {
  await choose('vxlan');
  const [one, two] = await podsOn(2);
  await reaches(one, two);
  for (const pod of [one, two]) {
    await expect.poll(() => mtuOf(pod)).toBe(LINK_MTU - 70);
  }
  await doctorSays(second, 'ok', /10\.213\.81\.11, fd00:10:213:81::11, by VXLAN/);
});

it('a host of another subnet joins, and large packets pass in both families', async () => {
  await joinAs(third);
  const [one, two, three] = await podsOn(3);
  expect(await mtuOf(three)).toBe(LINK_MTU - 70);
  await reaches(two, three);
  await reaches(three, one);
});

it('pods reach DNS, the API server and Services, and each NodePort reaches each pod', async () => {
  const pods = await podsOn(3);
  const { spec } = await cluster.get(['service', 'echo']);
  const connect = `require('net').connect(443, 'kubernetes.default', () => process.exit()).setTimeout(9000, () => process.exit(1))`;
  await inPod(pods[2], 'node', '-e', connect);
  for (const host of ['echo', ...hostsOf(spec.clusterIPs, 80)]) {
    expect(await ask(pods[2], host)).toContain('Hello from');
  }
  for (const host of hostsOf([third.place.address, third.place.ipv6], 30080)) {
    const answers = await second.run(
      'sh',
      '-c',
      `for i in $(seq 60); do busybox wget -qO- http://${host}/ || exit; done`,
    );
    expect(new Set(answers.match(/(?<=from )\S+/g))).toEqual(new Set(pods.map(({ metadata }) => metadata.name)));
  }
});

it('NetworkPolicies tell the pods of other hosts apart', async () => {
  const [one, two, three] = await podsOn(3);
  await cluster.kubectlOk(['label', 'pod', two.metadata.name, 'friend=yes']);
  const spec = { podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: { friend: 'yes' } } }] }] };
  await cluster.withClient((client) =>
    client.create(resources.networkpolicies, { metadata: { name: 'friends' }, spec }, { namespace }),
  );
  for (const host of podHosts(three)) {
    await eventually('the policy holds', () => expect(ask(one, host)).rejects.toThrow('TimeoutError'));
  }
  await reaches(two, three);
  await cluster.kubectlOk(['delete', 'networkpolicy', 'friends']);
});

it('doctor finds a firewall that blocks the VXLAN port', async () => {
  await inRouter('nft', 'add rule bridge cloud blocked iifname vm-3 udp dport 8472 drop');
  await doctorSays(first, 'fail', /do not pass to or from 10\.213\.82\.13, fd00:10:213:82::13\. open UDP port 8472/);
  await inRouter('nft', 'flush chain bridge cloud blocked');
});

it('a deleted device, a changed MAC address and a deleted entry are repaired', async () => {
  const [, two, three] = await podsOn(3);
  await third.run('sh', '-c', 'ip link del wherry-vxlan && ip link set wherry-vxlan6 address 02:00:00:00:00:01');
  await second.run('ip', 'neigh', 'flush', 'dev', 'wherry-vxlan', 'nud', 'permanent');
  await reaches(two, three);
});

it('a host that is reset keeps nothing, is forgotten, and is reached at a new address', async () => {
  const [one] = await podsOn(3);
  const { spec } = await cluster.get(['node', 'vm-3']);
  const traces = new RegExp([...spec.podCIDRs.map((cidr) => `${cidr.split('/')[0]}[ /]`), '82[.:]+13'].join('|'));
  expect(await tunnelState(first)).toMatch(traces);
  await wherry(third, 'reset', '--force');
  expect(await third.traces()).toEqual({ containers: '', tables: '', routes: '' });
  expect(await third.run('ip', 'link', 'show', 'type', 'vxlan')).toBe('');
  await cluster.kubectlOk(['delete', 'node', 'vm-3']);
  await cluster.kubectlOk(['delete', 'pods', '--field-selector=spec.nodeName=vm-3', '--force']);
  await expect.poll(() => tunnelState(first)).not.toMatch(traces);
  for (const number of [14, 15]) {
    // The second time the Node stays, and only its addresses change.
    const moved = placeAt('vm-3', 82, number);
    await setAddresses(moved);
    await joinAs(third, moved);
    await reaches(one, (await podsOn(3))[2]);
  }
  expect(await tunnelState(first)).not.toMatch(/82[.:]+14/);
});

it('without the flag, routes return within the subnet and the tunnel stays between subnets', async () => {
  await choose('auto');
  const [one, , three] = await podsOn(3);
  await expect.poll(() => second.run('ip', 'route', 'get', one.status.podIP)).toContain('via 10.213.81.11 dev eth0');
  await reaches(one, three);
  await inRouter('nft', 'flush chain bridge cloud prerouting');
  await doctorSays(first, 'ok', /by (routes and VXLAN|VXLAN and routes)/);
});
