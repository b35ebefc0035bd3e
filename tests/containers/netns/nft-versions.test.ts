import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { commandRunner, silentLogger } from '../../../packages/daemon/src/index.ts';
import { NodeFirewall } from '../../../packages/kubelet/src/network/node-firewall.ts';
import { beginLoss, endLoss } from '../../../packages/lab/src/faults/packet-loss.ts';
import { ruleChanges } from '../../../packages/proxy/src/plan/difference.ts';
import { ADDRESSES, NetnsWorld } from '../../../packages/proxy/src/testing/netns-world.ts';
import { ruleTo } from '../../../packages/proxy/src/testing/service-rule.ts';
import { pathWith } from '../../harness/nft-versions.ts';
import { testFolder } from '../../harness/test-folder.ts';

const world = new NetnsWorld(`${process.pid}v`);
const folder = testFolder('nft-versions');
const { IPv4, IPv6 } = ADDRESSES;

beforeAll(() => world.build());
afterAll(async () => {
  await world.tearDown();
  rmSync(folder, { recursive: true, force: true });
});

const runWith = (machine) =>
  commandRunner(['ip', 'netns', 'exec', world.namespace('node'), 'env', `PATH=${pathWith(machine, folder)}`]);

/** Where rules or addresses with these marks are. */
function traces(table, prefix) {
  return Object.entries({
    nftables: world.run('node', 'nft', 'list', 'tables').includes(table),
    'iptables-nft': world.run('node', 'iptables-nft-save').includes(prefix),
    'iptables-legacy': world.run('node', 'iptables-legacy-save').includes(prefix),
    userspace: table === 'wherry-proxy' && world.run('node', 'ip', 'addr').includes('lo:wherry'),
  }).flatMap(([place, isThere]) => (isThere ? [place] : []));
}

describe('the proxy', () => {
  const runner = fileURLToPath(new URL('../../../packages/proxy/src/testing/netns-runner.mjs', import.meta.url));
  const to = (pod) => ruleTo({ kind: 'forward', endpoints: [{ ip: IPv4[pod], port: 8080 }] });
  const answering = async () => (await world.probe('pod3', 'tcp', '10.96.0.5', 80, 1, 5_000))[0]?.split(' ')[0];

  // Each case starts with the rules that the previous one left.
  it.each([
    ['1.0.9', 'auto', 'nftables', 'nftables'],
    ['1.0.2', 'auto', 'nftables', 'nftables'],
    ['1.1.7', 'auto', 'nftables', 'nftables'],
    ['no-numgen', 'auto', 'iptables', 'iptables-nft'],
    ['unchanged', 'userspace', 'userspace', 'userspace'],
    ['iptables-legacy-only', 'auto', 'iptables', 'iptables-legacy'],
    ['no-nft', 'auto', 'iptables', 'iptables-nft'],
    ['unchanged', 'auto', 'nftables', 'nftables'],
    ['no-numgen-no-iptables', 'auto', 'userspace', 'userspace'],
    ['no-firewall', 'auto', 'userspace', 'userspace'],
    ['refusing', 'auto', 'userspace', 'userspace'],
    ['unchanged', 'iptables', 'iptables', 'iptables-nft'],
  ])('on %s, --proxy-mode=%s is %s, with rules only in %s', async (machine, wanted, mode, place) => {
    world.startRunner(wanted, undefined, pathWith(machine, folder));
    expect(await world.ask('mode')).toBe(mode);
    await world.call('resync', [to('pod1')]);
    await world.call('apply', ruleChanges([to('pod1')], [to('pod2')]));
    expect(await answering()).toBe('pod2');
    expect(await world.ask('isIntact')).toBe(true);
    expect(traces('wherry-proxy', 'WHERRY-SVC')).toEqual([place]);
  });

  it('without xt_recent keeps iptables mode, warns, and serves a Service with affinity without it', async () => {
    const rule = { ...to('pod2'), affinitySeconds: 60 };
    const input = `${JSON.stringify({ call: 'resync', argument: [rule] })}\n`;
    const { stdout, stderr } = await runWith('no-recent')([process.execPath, runner, 'auto'], input);
    expect(stderr).toMatch(/session affinity has no effect.*using proxy mode iptables/s);
    expect(JSON.parse(stdout).error).toBeUndefined();
    expect(await answering()).toBe('pod2');
  });

  it.each([
    ['no-ipvs', 'ipvs', 'Cannot use --proxy-mode=ipvs: this kernel has no IPVS'],
    ['no-nft', 'nftables', 'Cannot use --proxy-mode=nftables: nft is not installed'],
    ['no-numgen', 'nftables', 'Cannot use --proxy-mode=nftables: nft refused: Error: Could not process rule'],
    ['refusing', 'iptables', 'Cannot use --proxy-mode=iptables: iptables-save refused: Operation not permitted'],
  ])('on %s, --proxy-mode=%s fails and leaves the rules alone', async (machine, wanted, message) => {
    const { code, stderr } = await runWith(machine)([process.execPath, runner, wanted]);
    expect([code, stderr]).toEqual([1, expect.stringContaining(message)]);
    expect(await answering()).toBe('pod2');
  });
});

describe('the kubelet', () => {
  const rules = [
    [IPv4, '10.244.1.0/24'],
    [IPv6, 'fd00:10:244:1::/64'],
  ].map(([{ pod1 }, podCidr]) => ({
    podCidr,
    cluster: [],
    hostPorts: [{ protocol: 'tcp', hostIp: '', hostPort: 8000, podIp: pod1, containerPort: 8080 }],
  }));
  const ask = async (from, host, port) => (await world.probe(from, 'tcp', host, port, 1, 5_000))[0];

  beforeAll(async () => {
    world.configure('node', 'net.ipv4.conf.all.route_localnet=1');
    const server = `require('net').createServer((s) => s.on('error', () => 0).end(s.remoteAddress.replace('::ffff:', ''))).listen(80, () => console.log('up'))`;
    await new Promise((up) => world.spawn('outside', server).stdout.once('data', up));
  });

  it.each([
    ['iptables-legacy-only', 'iptables-legacy', 'ip6tables-legacy -t nat -F'],
    ['1.0.9', 'nftables', 'nft flush table ip wherry-node'],
    ['no-numgen', 'iptables-nft', 'nft flush ruleset'],
    ['1.0.2', 'nftables', 'nft flush ruleset'],
  ])('on %s has masquerading and host ports by %s, also after `%s`', async (machine, place, flush) => {
    const warnings = [];
    const firewall = new NodeFirewall(runWith(machine), { ...silentLogger, warn: (_, text) => warnings.push(text) });
    await firewall.set(rules);
    expect(traces('wherry-node', 'WHERRY-NODE')).toEqual([place]);
    await firewall.check();
    expect(warnings).toEqual([]);
    world.run('node', ...flush.split(' '));
    await firewall.check();
    await firewall.set(rules);
    for (const { node, outside, gateway, pod1, pod2 } of [IPv4, IPv6]) {
      const answers = [
        ask('pod2', outside, 80),
        ask('pod2', pod1, 8080),
        ask('outside', node, 8000),
        ask('pod1', node, 8000),
      ];
      expect(await Promise.all(answers)).toEqual([node, `pod1 ${pod2}`, `pod1 ${outside}`, `pod1 ${gateway}`]);
    }
    expect(await ask('node', '127.0.0.1', 8000)).toBe(`pod1 ${IPv4.gateway}`);
  });

  it('masquerades without host ports where the kernel has no fib and there is no iptables', async () => {
    world.run('node', 'nft', 'flush', 'ruleset');
    const firewall = new NodeFirewall(runWith('no-numgen-no-iptables'), silentLogger);
    await firewall.set(rules);
    expect(firewall.noHostPorts).toContain('iptables is not installed');
    expect(await ask('pod2', IPv4.outside, 80)).toBe(IPv4.node);
  });

  it('goes without rules where no firewall is installed, and fails where one is and refuses', async () => {
    const without = new NodeFirewall(runWith('no-firewall'), silentLogger);
    await without.set(rules);
    expect(without.noHostPorts).toBe('nft is not installed; iptables is not installed');
    await expect(new NodeFirewall(runWith('refusing'), silentLogger).prepare()).rejects.toThrow(
      'nft refused: Operation not permitted; iptables-save refused: Operation not permitted',
    );
  });
});

it('the lab loses a share of packets on a kernel without numgen', async () => {
  const run = runWith('no-numgen');
  const loss = { fault: 'half', from: [IPv4.outside], percent: 50 };
  expect(await run(['nft', beginLoss(loss, 60_000)])).toMatchObject({ code: 0 });
  const answers = await world.probe('outside', 'udp', IPv4.pod1, 8080, 40, 50);
  expect(new Set(answers)).toEqual(new Set(['timeout', `pod1 ${IPv4.outside}`]));
  expect(await run(['nft', endLoss(loss)])).toMatchObject({ code: 0 });
});
