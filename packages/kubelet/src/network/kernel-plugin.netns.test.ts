import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { readlinkSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { type RunCommand, runCommand } from '../host/commands.ts';
import { KernelNetworkPlugin } from './kernel-plugin.ts';
import { podRange } from './plan/ipam.ts';
import { vethName } from './plan/pod-links.ts';

/** Two nodes on separate links, joined by a router that has no routes to pods. */
const places = ['one', 'router', 'two'] as const;
const namespace = (place: string) => `wo${process.pid}-${place}`;
const ip = (...argv: string[]) => execFileSync('ip', argv, { stdio: ['ignore', 'pipe', 'pipe'] }).toString();
const inside = (place: string, ...argv: string[]) => ip('netns', 'exec', namespace(place), ...argv);

interface Place {
  readonly address: string;
  readonly gateway: string;
  readonly cidr: string;
  /** An address of the node's pod network that answers. */
  readonly pod: string;
}
const families: readonly { readonly name: string; readonly bits: number; readonly one: Place; readonly two: Place }[] =
  [
    {
      name: 'IPv4',
      bits: 24,
      one: { address: '172.31.251.2', gateway: '172.31.251.1', cidr: '10.244.1.0/24', pod: '10.244.1.5' },
      two: { address: '172.31.252.2', gateway: '172.31.252.1', cidr: '10.244.2.0/24', pod: '10.244.2.5' },
    },
    {
      name: 'IPv6',
      bits: 64,
      one: { address: 'fd51::2', gateway: 'fd51::1', cidr: 'fd44:1::/64', pod: 'fd44:1::5' },
      two: { address: 'fd52::2', gateway: 'fd52::1', cidr: 'fd44:2::/64', pod: 'fd44:2::5' },
    },
  ];

beforeAll(() => {
  for (const place of places) {
    ip('netns', 'add', namespace(place));
    inside(place, 'ip', 'link', 'set', 'lo', 'up');
    inside(place, 'sysctl', '-qw', 'net.ipv4.ip_forward=1', 'net.ipv6.conf.default.accept_dad=0');
  }
  inside('router', 'sysctl', '-qw', 'net.ipv6.conf.all.forwarding=1');
  for (const name of ['one', 'two'] as const) {
    inside(name, 'ip', 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', name, 'netns', namespace('router'));
    inside(name, 'ip', 'link', 'set', 'eth0', 'up');
    inside('router', 'ip', 'link', 'set', name, 'up');
    for (const { bits, [name]: place } of families) {
      inside(name, 'ip', 'addr', 'add', `${place.address}/${bits}`, 'dev', 'eth0');
      inside('router', 'ip', 'addr', 'add', `${place.gateway}/${bits}`, 'dev', name);
      inside(name, 'ip', 'route', 'add', 'default', 'via', place.gateway);
      inside(name, 'ip', 'addr', 'add', place.pod, 'dev', 'lo');
    }
  }
});
afterAll(() => {
  for (const place of places) {
    ip('netns', 'del', namespace(place));
  }
});

const children: ChildProcess[] = [];
afterEach(() => {
  for (const child of children.splice(0)) {
    child.kill('SIGKILL');
  }
});

/** Larger than one packet, so that a wrong MTU would show. */
async function serve(place: string, address: string): Promise<void> {
  const script = `require('net').createServer((s) => s.end('x'.repeat(100000))).listen(8080, '${address}', () => process.stdout.write('up'))`;
  const server = spawn('ip', ['netns', 'exec', namespace(place), process.execPath, '-e', script], { stdio: 'pipe' });
  children.push(server);
  await new Promise((up) => server.stdout.once('data', up));
}

const runIn =
  (place: string): RunCommand =>
  (program, args, options) =>
    runCommand('ip', ['netns', 'exec', namespace(place), program, ...args], options);
const rangeOf = (cidr: string) => podRange(cidr) ?? expect.unreachable(cidr);

describe.each(families)('$name', ({ one, two }) => {
  it('pods of nodes that share no link reach each other, and the tunnel is removed with the last such node', async () => {
    const wirings = { one: new KernelNetworkPlugin(runIn('one')), two: new KernelNetworkPlugin(runIn('two')) };
    await wirings.one.setRoutes([{ cidr: two.cidr, via: two.address }], rangeOf(one.cidr));
    await wirings.two.setRoutes([{ cidr: one.cidr, via: one.address }], rangeOf(two.cidr));
    await serve('two', two.pod);
    const client = `const s = require('net').connect({ host: '${two.pod}', port: 8080, localAddress: '${one.pod}' });
    let size = 0; s.on('data', (d) => { size += d.length; }); s.on('end', () => { process.stdout.write(String(size)); s.end(); });`;
    expect(inside('one', process.execPath, '-e', client)).toBe('100000');
    inside('one', 'ip', 'link', 'del', rangeOf(one.cidr).family.overlayDevice);
    await wirings.one.setRoutes([{ cidr: two.cidr, via: two.address }], rangeOf(one.cidr));
    expect(inside('one', process.execPath, '-e', client)).toBe('100000');
    await wirings.one.setRoutes([], rangeOf(one.cidr));
    expect(inside('one', 'ip', 'link')).not.toContain('vxlan');
  });
});

it('a host that starts forwarding IPv6 keeps accepting router advertisements where it did', async () => {
  const settings = '/proc/sys/net/ipv6/conf';
  const read = (path: string) => inside('two', 'cat', `${settings}/${path}`).trim();
  inside('two', 'sysctl', '-qw', 'net.ipv6.conf.all.forwarding=0', 'net.ipv6.conf.eth0.accept_ra=1');
  inside('two', 'sysctl', '-qw', 'net.ipv6.conf.lo.accept_ra=0');
  await new KernelNetworkPlugin(runIn('two')).setRoutes([], rangeOf('fd44:2::/64'));
  expect([read('all/forwarding'), read('eth0/accept_ra'), read('lo/accept_ra')]).toEqual(['1', '2', '0']);
});

const KNOCK = `const end = (word) => { process.stdout.write(word); process.exit(); };
  setTimeout(end, 5000, 'silence'); new (require('net').Socket)().on('error', ({ code }) => end(code))`;

it('reattaches only the running pod that lost its link with the node’s former namespace', async () => {
  const networkPlugin = new KernelNetworkPlugin(runIn('one'));
  const ranges = ['10.244.9.0/24', 'fd44:9::/64'].map(rangeOf);
  const pods = ['lost', 'kept'].map((name, index) => {
    const child = spawn('unshare', ['--net', 'sleep', '60'], { stdio: 'ignore' });
    children.push(child);
    const ips = [`10.244.9.${index + 5}`, `fd44:9::${index + 5}`];
    return { id: `${name}-${process.pid}`, pid: child.pid ?? 0, ips };
  });
  const [lost, kept] = pods;
  if (lost === undefined || kept === undefined) {
    return expect.unreachable();
  }
  const ownLinks = () => inside('one', 'ip', '-o', 'link', 'show', 'type', 'veth');
  // No server listens there, so a refused connection proves that the pod was reached.
  const knock = (address: string) => inside('one', process.execPath, '-e', `${KNOCK}.connect(9, '${address}')`);
  // Until then they are in the namespace of this test.
  const own = readlinkSync('/proc/self/ns/net');
  await expect.poll(() => pods.some(({ pid }) => readlinkSync(`/proc/${pid}/ns/net`) === own)).toBe(false);
  for (const pod of pods) {
    await networkPlugin.attach(pod, ranges);
  }
  const before = ownLinks()
    .split('\n')
    .find((line) => line.includes(vethName(kept.id)));
  // The pod's end of the veth pair stays while a process still holds the other end's namespace.
  inside('one', 'ip', 'link', 'set', vethName(lost.id), 'netns', namespace('router'));
  for (const address of lost.ips) {
    expect(knock(address)).not.toBe('ECONNREFUSED');
  }
  await networkPlugin.reattach(pods, ranges);
  for (const address of pods.flatMap(({ ips }) => ips)) {
    expect(knock(address)).toBe('ECONNREFUSED');
  }
  expect(ownLinks()).toContain(before);
  for (const address of kept.ips) {
    inside('one', 'ip', 'route', 'del', address);
  }
  for (const range of ranges) {
    await networkPlugin.setRoutes([], range, [...pods, { id: 'ended', pid: 0, ips: ['10.244.9.9'] }]);
  }
  for (const address of kept.ips) {
    expect(knock(address)).toBe('ECONNREFUSED');
  }
});

it.each(families)(
  "$name: leaves an add-on's route alone, and can remove all of its own",
  async ({ name, one, two }) => {
    const plugin = new KernelNetworkPlugin(runIn('one'));
    const own = podRange(one.cidr);
    const routes = [{ cidr: two.cidr, via: two.address }];
    const shown = (cidr: string) => inside('one', 'ip', name === 'IPv4' ? '-4' : '-6', 'route', 'show', cidr);
    await plugin.setRoutes(routes, own);
    await plugin.removeRoutes(own);
    expect(shown(one.cidr) + shown(two.cidr)).toBe('');
    inside('one', 'ip', 'route', 'add', two.cidr, 'via', one.gateway);
    const ofAddOn = shown(two.cidr);
    await plugin.setRoutes(routes, own);
    await plugin.removeRoutes(own);
    expect(shown(two.cidr)).toBe(ofAddOn);
  },
);
