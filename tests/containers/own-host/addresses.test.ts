// Clusters beside a mock VPN: a network namespace behind a veth pair, with a web server. The tests run in order.
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { OwnMachine } from '../../lab/own-machine.ts';
import { fetchOn } from './workloads.ts';

const machine = new OwnMachine('hosts-addresses');
const FIRST = machine.clusterName;
const SECOND = `${FIRST}-2`;
/** In the default ranges of pods, Services and nodes. */
const INTRANET = ['10.244.0.200', '10.96.0.200', '172.30.0.200'];
const sh = (script) => machine.run('sh', '-ec', script);
const on = (name, ...words) =>
  machine.wherry(`--kubeconfig=${join(dirname(machine.logsOf(name)), 'kubeconfig')}`, ...words);
const field = (name, object, path) => on(name, 'get', object, '-o', `jsonpath={${path}}`);

async function runPod(name) {
  await on(name, 'run', 'web', '--image=wherry/echo:1', '--overrides={"spec":{"nodeName":"node-1"}}');
  await on(name, 'wait', 'pod/web', '--for=condition=Ready', '--timeout=200s');
  const address = await field(name, 'pod/web', '.status.podIP');
  await eventually('the host reaches the pod', () => fetchOn(machine, `${address}:8080`));
  return address;
}

beforeAll(async () => {
  await machine.start();
  // As WireGuard does, it has a table of its own, and as OpenVPN does, it sets the two halves of a default route.
  await sh(`ip netns add vpn; ip link add tun0 type veth peer name far netns vpn
    ip address add 192.168.77.1/30 dev tun0; ip link set tun0 up
    ip -n vpn address add 192.168.77.2/30 dev far; ip -n vpn link set far up; ip -n vpn link set lo up
    for address in ${INTRANET.join(' ')}; do ip -n vpn address add $address/32 dev far; done
    for range in 10.244.0.0/16 10.96.0.0/24 172.30.0.0/24; do ip route add $range via 192.168.77.2 table 77; done
    ip rule add lookup 77; ip -6 route add fd00:10:245::/48 dev tun0
    ip route add 0.0.0.0/1 via 192.168.77.2; ip route add 128.0.0.0/1 via 192.168.77.2
    ip netns exec vpn ${process.execPath} -e 'http.createServer((_, out) => out.end("intranet")).listen(80)' >/dev/null 2>&1 &`);
});
afterAll(async () => {
  try {
    await machine.wherry('down', '--delete', `--name=${SECOND}`);
  } finally {
    await machine.remove();
  }
});

test("a new cluster avoids the VPN's ranges, which the host and its pods then reach", async () => {
  await machine.wherry('up', '--nodes=1', '--hollow-nodes=2', '--ip-family=dual');
  const ofPod = await runPod(FIRST);
  expect(await field(FIRST, 'node/node-1', '.spec.podCIDRs')).toMatch(/^\["10\.245\..*"fd00:10:244:/);
  expect(await field(FIRST, 'service/kubernetes', '.spec.clusterIP')).toBe('10.112.0.1');
  for (const address of INTRANET) {
    expect(await fetchOn(machine, address)).toBe('intranet\n');
    const script = `console.log(await (await fetch('http://${address}')).text())`;
    expect(await on(FIRST, 'exec', 'web', '--', '/bin/node', '-e', script)).toBe('intranet\n');
  }
  const report = await machine.wherry('doctor');
  expect(report).toMatch(/^✓ service/m);
  expect(report).not.toContain('overlaps');
  // The far end is a neighbour too, and this host forwards whatever it gets.
  await sh(
    'ip -n vpn route add default via 192.168.77.1; iptables -I FORWARD -i tun0 -j ACCEPT; iptables -I FORWARD -o tun0 -j ACCEPT',
  );
  const connect = `net.connect(8080, '${ofPod}', () => process.exit(0)); setTimeout(() => process.exit(1), 5000)`;
  const asNeighbour = () => machine.run('ip', 'netns', 'exec', 'vpn', process.execPath, '-e', connect);
  await expect(asNeighbour()).rejects.toThrow();
  await machine.wherry('up', '--bind-address=0.0.0.0');
  await eventually('the neighbour reaches the pod', asNeighbour);
  const join = await machine.wherry('token', 'create', '--print-join-command');
  expect(join).toContain('--kubelet-arg cluster-dns=10.112.0.10');
});

test('a control plane that gets its first node avoids a cluster that is down', async () => {
  await machine.wherry('up', `--name=${SECOND}`, '--nodes=0');
  await machine.wherry('down');
  await machine.wherry('up', `--name=${SECOND}`, '--nodes=1');
  expect(await runPod(SECOND)).toMatch(/^10\.246\./);
  await machine.wherry('down', '--delete', `--name=${SECOND}`);
});

test("the user chooses the ranges, but not another cluster's", async () => {
  const up = ['up', `--name=${SECOND}`, '--nodes=1', '--subnet=192.168.50.0/24', '--service-cidr=192.168.51.0/24'];
  const refused = await machine.attempt([...up, '--pod-network-cidr=10.245.0.0/20'], 60_000);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(`of the cluster "${FIRST}"`) });
  await machine.wherry(...up, '--pod-network-cidr=192.168.64.0/20');
  expect(await runPod(SECOND)).toMatch(/^192\.168\.64\./);
  expect(await field(SECOND, 'node/node-1', '.status.addresses[0].address')).toBe('192.168.50.11');
  expect(await machine.wherry('doctor', `--name=${SECOND}`)).toMatch(/^✓ service/m);
});

test('doctor and up name a route that came later', async () => {
  await sh('ip route add 192.168.70.0/24 via 192.168.77.2');
  const clash = "the pods' range 192.168.64.0/20 overlaps 192.168.70.0/24 of a route through tun0";
  expect(await machine.wherry('doctor', `--name=${SECOND}`)).toContain(clash);
  expect(await machine.attempt(['up', `--name=${SECOND}`], 120_000)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining(clash),
  });
});
