import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { NetworkPolicy } from '@wherry/api';
import { commandRunner, silentLogger, systemClock } from '@wherry/daemon';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { NftSession } from '../dataplane/nftables/nft-session.ts';
import { ADDRESSES, NetnsWorld, type Place, PODS } from '../testing/netns-world.ts';
import { KernelTables } from './kernel-tables.ts';
import { POLICY_TABLES, planPolicies } from './plan/policy-table.ts';
import type { PolicyPod } from './plan/policy-view.ts';

const world = new NetnsWorld(`${process.pid}p`);
const enter = ['ip', 'netns', 'exec', world.namespace('node')];
const run = commandRunner(enter);
const session = new NftSession({ prefix: enter, run, clock: systemClock, logger: silentLogger });
const tables = new KernelTables(Object.values(POLICY_TABLES), run, session);

beforeAll(() => world.build());
afterAll(async () => {
  session.close();
  await world.tearDown();
});

/** For each line `waitMs target…`: connects to all targets `tcp|udp/host/port` at once and prints those that answered. */
const PROBER = `
const tcp = (host, port, ms) => new Promise((done) => { const s = require('net').connect({ host, port }); const t = setTimeout(() => { s.destroy(); done(false); }, ms); s.on('error', () => 0); s.on('data', () => { clearTimeout(t); s.destroy(); done(true); }); });
const udp = (host, port, ms) => new Promise((done) => { const s = require('dgram').createSocket(host.includes(':') ? 'udp6' : 'udp4'); const t = setTimeout(() => { s.close(); done(false); }, ms); s.on('error', () => 0); s.on('message', () => { clearTimeout(t); s.close(); done(true); }); s.send('x', port, host); });
const ask = async (target, ms) => { const [protocol, host, port] = target.split('/'); return (await (protocol === 'udp' ? udp : tcp)(host, +port, ms)) ? target : ''; };
require('readline').createInterface({ input: process.stdin }).on('line', async (line) => { const [ms, ...targets] = line.split(' '); console.log((await Promise.all(targets.map((target) => ask(target, +ms)))).filter(Boolean).join(' ')); });`;

const probers = new Map<Place, { readonly child: ChildProcess; readonly lines: AsyncIterator<string> }>();

async function reached(from: Place, waitMs: number, ...targets: string[]): Promise<readonly string[]> {
  let prober = probers.get(from);
  if (prober === undefined) {
    const child = world.spawn(from, PROBER);
    if (child.stdout === null) {
      throw new Error('A prober has no output');
    }
    prober = { child, lines: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
    probers.set(from, prober);
  }
  prober.child.stdin?.write(`${[waitMs, ...targets].join(' ')}\n`);
  const { value } = await prober.lines.next();
  return String(value)
    .split(' ')
    .filter((target) => target !== '');
}

/**
 * A blocked target never responds, but an allowed one may be slow on a busy machine, so a mismatch is retried with a
 * longer wait.
 */
async function eventuallyEqual(expected: readonly string[], look: (waitMs: number) => Promise<readonly string[]>) {
  const first = await look(250);
  expect(first.length === expected.length ? first : await look(5_000)).toEqual(expected);
}

const pods: readonly PolicyPod[] = PODS.map((name) => ({
  namespace: name === 'pod3' ? 'other' : 'ns',
  labels: { pod: name },
  ips: { IPv4: ADDRESSES.IPv4[name], IPv6: ADDRESSES.IPv6[name] },
  isLocal: true,
  ports: [{ name: 'web', protocol: 'tcp', port: 8080, targetPort: 8080 }],
  isOutsidePodNetwork: false,
}));
type Specs = readonly NonNullable<NetworkPolicy['spec']>[];
const view = (...policies: Specs) => ({
  policies: policies.map((spec, index) => ({ metadata: { namespace: 'ns', name: `p${index}` }, spec })),
  pods,
  namespaceLabels: (name: string) => ({ name }),
  podCidrs: ['10.244.1.0/24', 'fd00:10:244:1::/64'],
  families: new Set(IP_FAMILIES),
});

const everybody = ['pod1', 'pod2', 'pod3', 'outside', 'node'] as const;
const toPod1 = { podSelector: { matchLabels: { pod: 'pod1' } } };
const bits = { IPv4: 32, IPv6: 128 };
const blockWithout = (family: IpFamily, pod: (typeof PODS)[number]) => ({
  cidr: family === 'IPv4' ? '10.244.0.0/16' : 'fd00:10:244::/56',
  except: [`${ADDRESSES[family][pod]}/${bits[family]}`],
});
const fromPod = (pod: string) => ({ podSelector: { matchLabels: { pod } } });

/** The clients that reach port 8080 of pod1. */
const ingressCases = (family: IpFamily): readonly [string, Specs, readonly string[]][] => [
  ['no policy', [], ['pod1', 'pod2', 'pod3', 'outside', 'node']],
  ['one for another pod', [{ podSelector: { matchLabels: { pod: 'pod2' } } }], [...everybody]],
  ['deny all: itself and the node stay', [{ podSelector: {} }], ['pod1', 'node']],
  ['a pod of the namespace', [{ ...toPod1, ingress: [{ from: [fromPod('pod2')] }] }], ['pod1', 'pod2', 'node']],
  ['the same label in another namespace', [{ ...toPod1, ingress: [{ from: [fromPod('pod3')] }] }], ['pod1', 'node']],
  [
    'another namespace, and two policies add up',
    [
      { ...toPod1, ingress: [{ from: [{ namespaceSelector: { matchLabels: { name: 'other' } } }] }] },
      { ...toPod1, ingress: [{ from: [fromPod('pod2')] }] },
    ],
    ['pod1', 'pod2', 'pod3', 'node'],
  ],
  [
    'a block with an exception',
    [{ ...toPod1, ingress: [{ from: [{ ipBlock: blockWithout(family, 'pod2') }] }] }],
    ['pod1', 'pod3', 'node'],
  ],
  ['the port by number', [{ ...toPod1, ingress: [{ ports: [{ port: 8080 }] }] }], [...everybody]],
  ['the port by name', [{ ...toPod1, ingress: [{ ports: [{ port: 'web' }] }] }], [...everybody]],
  ['a range with the port', [{ ...toPod1, ingress: [{ ports: [{ port: 8000, endPort: 8100 }] }] }], [...everybody]],
  ['another port', [{ ...toPod1, ingress: [{ ports: [{ port: 80 }, { port: 'dns' }] }] }], ['pod1', 'node']],
  [
    'the port of another protocol',
    [{ ...toPod1, ingress: [{ ports: [{ port: 8080, protocol: 'UDP' }] }] }],
    ['pod1', 'node'],
  ],
  ['egress alone', [{ ...toPod1, policyTypes: ['Egress'] }], [...everybody]],
];

describe.each(IP_FAMILIES)('ingress by %s', (family) => {
  it.each(ingressCases(family))('%s', async (_, policies, expected) => {
    await tables.apply(planPolicies(view(...policies)));
    await eventuallyEqual(expected, async (waitMs) => {
      const asked = everybody.map(async (from) =>
        (await reached(from, waitMs, `tcp/${ADDRESSES[family].pod1}/8080`)).map(() => from),
      );
      return (await Promise.all(asked)).flat();
    });
  });
});

/** The targets that pod1 reaches. */
const placesIn = (family: IpFamily) => {
  const { pod2, pod3, outside, node } = ADDRESSES[family];
  return {
    pod2: `tcp/${pod2}/8080`,
    'pod2 by UDP': `udp/${pod2}/8080`,
    pod3: `tcp/${pod3}/8080`,
    outside: `tcp/${outside}/9090`,
    node: `tcp/${node}/9090`,
  };
};
const egress = (...rules: NonNullable<NonNullable<NetworkPolicy['spec']>['egress']>) => ({
  ...toPod1,
  policyTypes: ['Egress'],
  egress: rules,
});
const egressCases = (family: IpFamily): readonly [string, Specs, readonly string[]][] => [
  ['no policy', [], ['pod2', 'pod2 by UDP', 'pod3', 'outside', 'node']],
  ['deny all', [egress()], []],
  ['a pod', [egress({ to: [fromPod('pod2')] })], ['pod2', 'pod2 by UDP']],
  ['a pod and a protocol', [egress({ to: [fromPod('pod2')], ports: [{ protocol: 'UDP' }] })], ['pod2 by UDP']],
  ['a named port anywhere', [egress({ ports: [{ port: 'web' }] })], ['pod2', 'pod3']],
  ['a block', [egress({ to: [{ ipBlock: { cidr: `${ADDRESSES[family].outside}/${bits[family]}` } }] })], ['outside']],
  [
    'the other end has its say too',
    [egress({}), { podSelector: { matchLabels: { pod: 'pod2' } } }],
    ['pod3', 'outside', 'node'],
  ],
];

beforeAll(async () => {
  const script = `require('net').createServer((s) => { s.on('error', () => 0); s.end('x'); }).listen(9090, () => console.log('up'))`;
  for (const place of ['outside', 'node'] as const) {
    await new Promise((up) => world.spawn(place, script).stdout?.once('data', up));
  }
});

describe.each(IP_FAMILIES)('egress by %s', (family) => {
  it.each(egressCases(family))('%s', async (_, policies, expected) => {
    await tables.apply(planPolicies(view(...policies)));
    await eventuallyEqual(expected, async (waitMs) => {
      const places = placesIn(family);
      const found = await reached('pod1', waitMs, ...Object.values(places));
      return Object.entries(places).flatMap(([name, target]) => (found.includes(target) ? [name] : []));
    });
  });
});

it('blocks an isolated pod from its node’s link-local address, but allows neighbour discovery', async () => {
  const link = await run(['ip', '-6', '-o', 'addr', 'show', 'dev', 'whpod1', 'scope', 'link']);
  const target = `tcp/${/fe80:[^/]+/.exec(link.stdout)?.[0]}%eth0/9090`;
  await tables.apply(planPolicies(view()));
  expect(await reached('pod1', 5_000, target)).toEqual([target]);
  await tables.apply(planPolicies(view(egress({ to: [fromPod('pod2')] }))));
  expect(await reached('pod1', 250, target)).toEqual([]);
  await run(['ip', '-6', 'neigh', 'flush', 'all']);
  const pod2 = placesIn('IPv6').pod2;
  expect(await reached('pod1', 5_000, pod2)).toEqual([pod2]);
});

it('a new policy cuts the connections that it forbids, and keeps those that it allows', async () => {
  const talk = (to: string) => {
    const client = world.spawn(
      'pod1',
      `const s = require('net').connect(8080, '${to}'); s.on('data', (d) => process.stdout.write(d)); process.stdin.on('data', (d) => s.write(d));`,
    );
    const heard = () =>
      new Promise<string>((done) => client.stdout?.once('data', (data: Buffer) => done(String(data))));
    return { client, heard };
  };
  await tables.apply(planPolicies(view()));
  const forbidden = talk(ADDRESSES.IPv6.pod2);
  const allowed = talk(ADDRESSES.IPv4.pod3);
  await Promise.all([forbidden.heard(), allowed.heard()]);
  await tables.apply(planPolicies(view({ podSelector: { matchLabels: { pod: 'pod2' } } })));
  const answer = allowed.heard();
  forbidden.client.stdin?.write('still there?');
  allowed.client.stdin?.write('still there?');
  expect(await answer).toContain('pod3 still there?');
  const silence = new Promise<string>((done) => setTimeout(done, 500, 'silence'));
  expect(await Promise.race([forbidden.heard(), silence])).toBe('silence');
});

it.each(IP_FAMILIES)(
  'a pod whose %s address is not known yet is blocked, unless no policy selects it',
  async (family) => {
    const isOpen = async (policies: Specs, known: readonly PolicyPod[], waitMs: number) => {
      await tables.apply(planPolicies({ ...view(...policies), pods: known }));
      return (await reached('outside', waitMs, `tcp/${ADDRESSES[family].pod1}/8080`)).length === 1;
    };
    const awaited = pods.map((pod) => ({ ...pod, ips: {} }));
    const forOthers = [{ podSelector: { matchLabels: { pod: 'none' } } }];
    expect(await isOpen([{ podSelector: {} }], awaited, 250)).toBe(false);
    expect(await isOpen(forOthers, [], 250)).toBe(false);
    expect(await isOpen(forOthers, awaited, 5_000)).toBe(true);
  },
);

it('blocks nothing without policies, detects a deleted table, and removes its table on request', async () => {
  for (const name of Object.values(POLICY_TABLES)) {
    for (const damage of [`delete table ${name}`, `flush table ${name}`, `flush map ${name} ingress`]) {
      await tables.apply(planPolicies(view({ podSelector: {} })));
      expect(await tables.isIntact()).toBe(true);
      await run(['nft', damage]);
      expect(await tables.isIntact()).toBe(false);
    }
  }
  await tables.apply(planPolicies(view()));
  expect((await run(['nft', 'list', 'ruleset'])).stdout).not.toContain('hook');
  await tables.apply(new Map());
  expect((await run(['nft', 'list', 'tables'])).stdout).not.toContain('policy');
});
