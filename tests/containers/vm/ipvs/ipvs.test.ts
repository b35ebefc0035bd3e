// What IPVS mode does beyond the table of cases of all data planes.

import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { commandRunner, loadNft } from '../../../../packages/daemon/src/index.ts';
import { ruleChanges } from '../../../../packages/proxy/src/plan/difference.ts';
import { planPolicies } from '../../../../packages/proxy/src/policy/plan/policy-table.ts';
import { replaceTable } from '../../../../packages/proxy/src/policy/plan/table-content.ts';
import { ADDRESSES, NetnsWorld, PODS } from '../../../../packages/proxy/src/testing/netns-world.ts';
import { ruleTo } from '../../../../packages/proxy/src/testing/service-rule.ts';

const world = new NetnsWorld(`${process.pid}s`);
const run = commandRunner(['ip', 'netns', 'exec', world.namespace('node')]);
const { IPv4 } = ADDRESSES;
const clusterIp = '10.96.0.5';
const to = (pods, more = {}) =>
  ruleTo({ kind: 'forward', endpoints: pods.map((pod) => ({ ip: IPv4[pod], port: 8080 })) }, more);
const answering = async (from, count = 1, host = clusterIp, port = 80) =>
  (await world.probe(from, 'tcp', host, port, count)).map((answer) => answer.split(' ')[0]);
const servers = () => world.run('node', 'ipvsadm', '--save', '--numeric');

async function start(mode, ...rules) {
  world.startRunner(mode);
  await world.call('resync', rules);
}

/**
 * Opens a connection that stays.
 * @returns the pod that answered
 */
async function hold(): Promise<string> {
  const client = world.spawn('pod3', `require('net').connect(80, '${clusterIp}').pipe(process.stdout)`);
  return String((await once(client.stdout, 'data'))[0]).split(' ')[0];
}

beforeAll(() => world.build());
afterAll(() => world.tearDown());

it('rr takes the endpoints in turn', async () => {
  await start('ipvs:rr', to(PODS));
  const answers = await answering('outside', 6);
  expect(answers.slice(0, 3).sort()).toEqual(PODS);
  expect(answers.slice(3)).toEqual(answers.slice(0, 3));
});

it('lc avoids the endpoint that has an open connection', async () => {
  await start('ipvs:lc', to(['pod1', 'pod2']));
  const busy = await hold();
  expect(new Set(await answering('outside', 6))).toEqual(new Set([busy === 'pod1' ? 'pod2' : 'pod1']));
});

it('sh keeps a client on one endpoint, and moves it when that terminates', async () => {
  const before = to(['pod1', 'pod2']);
  await start('ipvs:sh', before);
  expect(await world.ask('isIntact')).toBe(true);
  const first = await hold();
  expect(new Set(await answering('pod3', 6))).toEqual(new Set([first]));
  const other = first === 'pod1' ? 'pod2' : 'pod1';
  await world.call('apply', ruleChanges([before], [to([other])]));
  expect(servers()).toContain(`-r ${IPv4[first]}:8080 -m -w 0`);
  expect(new Set(await answering('pod3', 6))).toEqual(new Set([other]));
});

it('does not open the node’s own ports at the addresses of Services', async () => {
  const server = `require('net').createServer((s) => s.on('error', () => 0).end('node')).listen(22, () => console.log('up'))`;
  await once(world.spawn('node', server).stdout, 'data');
  await start('ipvs', to(['pod1'], { externalIps: ['198.51.100.7', IPv4.node] }));
  for (const host of [clusterIp, '198.51.100.7']) {
    expect(await answering('outside', 1, host, 22)).toEqual(['ECONNREFUSED']);
  }
  expect(await answering('outside', 1, IPv4.node, 22)).toEqual(['node']);
  expect(await answering('outside', 1, IPv4.node, 80)).toEqual(['pod1']);
});

it('enforces NetworkPolicies on the endpoint that IPVS chose', async () => {
  await world.call('resync', [to(['pod1']), to(['pod2'], { key: 'other', port: 81 })]);
  const pod = (name) => ({ podSelector: { matchLabels: { name } } });
  const pods = PODS.map((name) => ({
    namespace: 'ns',
    labels: { name },
    ips: { IPv4: IPv4[name] },
    isLocal: true,
    ports: [],
  }));
  const enforce = (...specs) => {
    const policies = specs.map((spec) => ({ metadata: { namespace: 'ns', name: 'policy' }, spec }));
    const node = { podCidrs: ['10.244.1.0/24'], families: new Set(['IPv4']), hasIpvs: true };
    const tables = planPolicies({ policies, pods, namespaceLabels: () => ({}), ...node });
    return loadNft(
      run,
      [...tables].flatMap(([name, content]) => replaceTable(name, content)),
    );
  };
  await enforce({ ...pod('pod1'), ingress: [{ from: [pod('pod2')] }] });
  const answers = await Promise.all(['pod1', 'pod2', 'pod3', 'outside', 'node'].map((from) => answering(from)));
  expect(answers.flat()).toEqual(['pod1', 'pod1', 'timeout', 'timeout', 'pod1']);
  await enforce({ ...pod('pod3'), policyTypes: ['Egress'], egress: [{ to: [pod('pod2')] }] });
  expect([...(await answering('pod3')), ...(await answering('pod3', 1, clusterIp, 81))]).toEqual(['timeout', 'pod2']);
  expect(await answering('pod3', 1, IPv4.node, 22)).toEqual(['timeout']);
  await enforce();
});

it('leaves the virtual servers of other programs, and none of its own when the mode changes', async () => {
  world.run('node', 'ipvsadm', '-A', '-t', `${IPv4.node}:30999`, '-s', 'rr');
  await start('ipvs', to(['pod1'], { nodePort: 30080 }));
  await start('nftables', to(['pod2'], { nodePort: 30080 }));
  expect(servers().trim()).toBe(`-A -t ${IPv4.node}:30999 -s rr`);
  expect(world.run('node', 'ip', 'link')).not.toContain('kube-ipvs0');
  expect(await answering('outside', 1, IPv4.node, 30080)).toEqual(['pod2']);
});

it('refuses a scheduler that the kernel does not have', async () => {
  const runner = fileURLToPath(new URL('../../../../packages/proxy/src/testing/netns-runner.mjs', import.meta.url));
  const { stderr } = await run([process.execPath, runner, 'ipvs:nosuch']);
  expect(stderr).toContain(
    'Cannot use --proxy-mode=ipvs: ipvsadm -s nosuch refused: Scheduler or persistence engine not found',
  );
});
