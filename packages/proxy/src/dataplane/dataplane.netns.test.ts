import { execFileSync } from 'node:child_process';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { endpointsOf, ruleChanges } from '../plan/difference.ts';
import type { ServiceRule, Target } from '../plan/service-rules.ts';
import { ADDRESSES, NetnsWorld, type Place, type Pod } from '../testing/netns-world.ts';
import { ruleTo } from '../testing/service-rule.ts';

/** Every variant of the data plane but `ipvs`, which `npm run test:vm -- ipvs` asks for in a kernel that has it. */
const DATAPLANES = (
  process.env['WHERRY_TEST_DATAPLANES'] ??
  'nftables nftables-1.0.2 iptables-nft iptables-legacy iptables-kube userspace'
).split(' ');

/** The addresses of the Services in these tests. */
const SERVED = {
  IPv4: { clusterIp: '10.96.7.7', externalIp: '198.51.100.7', balancerIp: '198.51.100.99', elsewhere: '192.0.2.0/24' },
  IPv6: {
    clusterIp: 'fd00:10:96::707',
    externalIp: '2001:db8:51::7',
    balancerIp: '2001:db8:51::99',
    elsewhere: '2001:db8:2::/64',
  },
} as const;
const SERVICE_CIDRS = ['10.96.0.0/12', 'fd00:10:96::/112'];

/** Builds Service rules for one IP family. */
class Rules {
  readonly #family: IpFamily;
  constructor(family: IpFamily) {
    this.#family = family;
  }

  readonly to = (...pods: Pod[]): Target => {
    const endpoints = pods.map((pod) => ({ ip: ADDRESSES[this.#family][pod], port: 8080 }));
    return pods.length === 0 ? { kind: 'reject' } : { kind: 'forward', endpoints };
  };

  readonly rule = (target: Target, more: Partial<ServiceRule> = {}): ServiceRule =>
    ruleTo(target, {
      key: `test/web:p/${more.protocol ?? 'tcp'}${this.#family}`,
      clusterIp: SERVED[this.#family].clusterIp,
      nodePort: 30080,
      externalIps: [SERVED[this.#family].externalIp],
      ...more,
    });
}

interface Case {
  readonly name: string;
  readonly rule: ServiceRule;
  readonly from: Place;
  readonly host: string;
  readonly port: number;
  /** The pods that respond, sorted; an error code if none does. */
  readonly answers: readonly string[];
  /** The source address that the endpoint sees in kernel modes. In userspace mode it is always the node's. */
  readonly seenAs?: readonly string[];
  /** The expected responses in userspace mode, where they differ. */
  readonly userspaceAnswers?: readonly string[];
}

/** What every data plane must do, in each family. */
function casesOf(family: IpFamily): readonly Case[] {
  const { to, rule } = new Rules(family);
  const { clusterIp, externalIp, balancerIp, elsewhere } = SERVED[family];
  const { node, outside, gateway, pod1 } = ADDRESSES[family];
  const onlyPod1 = `${pod1}/${family === 'IPv4' ? 32 : 128}`;
  const local = { keepsClientAddress: true, external: to('pod1'), shortcut: to('pod1', 'pod2') };
  const nobodyHere = { keepsClientAddress: true, external: { kind: 'drop' }, shortcut: to('pod2') } as const;
  return [
    {
      name: 'cluster IP from a pod',
      rule: rule(to('pod2', 'pod3')),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['pod2', 'pod3'],
      seenAs: [pod1],
    },
    {
      name: 'cluster IP from the node',
      rule: rule(to('pod2', 'pod3')),
      from: 'node',
      host: clusterIp,
      port: 80,
      answers: ['pod2', 'pod3'],
      seenAs: [gateway],
    },
    {
      name: 'a pod that reaches itself',
      rule: rule(to('pod1')),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['pod1'],
      seenAs: [gateway],
    },
    {
      name: 'all three pods, itself among them',
      rule: rule(to('pod1', 'pod2', 'pod3')),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['pod1', 'pod2', 'pod3'],
    },
    {
      name: 'node port from outside',
      rule: rule(to('pod1', 'pod2')),
      from: 'outside',
      host: node,
      port: 30080,
      answers: ['pod1', 'pod2'],
      seenAs: [gateway],
    },
    {
      name: 'node port from the node',
      rule: rule(to('pod1', 'pod2')),
      from: 'node',
      host: node,
      port: 30080,
      answers: ['pod1', 'pod2'],
    },
    {
      name: 'node port from a pod',
      rule: rule(to('pod1', 'pod2')),
      from: 'pod1',
      host: node,
      port: 30080,
      answers: ['pod1', 'pod2'],
    },
    {
      name: 'external IP from outside',
      rule: rule(to('pod1', 'pod2')),
      from: 'outside',
      host: externalIp,
      port: 80,
      answers: ['pod1', 'pod2'],
      seenAs: [gateway],
    },
    {
      name: 'load balancer address from outside',
      rule: rule(to('pod1', 'pod2'), { loadBalancerIps: [balancerIp] }),
      from: 'outside',
      host: balancerIp,
      port: 80,
      answers: ['pod1', 'pod2'],
      seenAs: [gateway],
    },
    {
      name: 'load balancer address, a client that is admitted',
      rule: rule(to('pod2'), { loadBalancerIps: [balancerIp], sourceRanges: [onlyPod1, elsewhere] }),
      from: 'pod1',
      host: balancerIp,
      port: 80,
      answers: ['pod2'],
    },
    {
      name: 'load balancer address, one that is not',
      rule: rule(to('pod2'), { loadBalancerIps: [balancerIp], sourceRanges: [onlyPod1] }),
      from: 'outside',
      host: balancerIp,
      port: 80,
      answers: ['timeout'],
      userspaceAnswers: ['ECONNREFUSED'],
    },
    {
      name: 'source ranges do not restrict other frontends',
      rule: rule(to('pod2'), { loadBalancerIps: [balancerIp], sourceRanges: [onlyPod1] }),
      from: 'outside',
      host: node,
      port: 30080,
      answers: ['pod2'],
    },
    {
      name: 'no endpoints: refused, load balancer address',
      rule: rule(to(), { loadBalancerIps: [balancerIp] }),
      from: 'outside',
      host: balancerIp,
      port: 80,
      answers: ['ECONNREFUSED'],
    },
    {
      name: 'UDP by cluster IP',
      rule: rule(to('pod2', 'pod3'), { protocol: 'udp' }),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['pod2', 'pod3'],
      seenAs: [pod1],
    },
    {
      name: 'UDP by node port from outside',
      rule: rule(to('pod1', 'pod2'), { protocol: 'udp' }),
      from: 'outside',
      host: node,
      port: 30080,
      answers: ['pod1', 'pod2'],
    },
    {
      name: 'no endpoints: refused, from a pod',
      rule: rule(to()),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['ECONNREFUSED'],
    },
    {
      name: 'no endpoints: refused, from the node',
      rule: rule(to()),
      from: 'node',
      host: clusterIp,
      port: 80,
      answers: ['ECONNREFUSED'],
    },
    {
      name: 'no endpoints: refused, node port',
      rule: rule(to()),
      from: 'outside',
      host: node,
      port: 30080,
      answers: ['ECONNREFUSED'],
    },
    {
      name: 'no endpoints: refused, UDP',
      rule: rule(to(), { protocol: 'udp' }),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['ECONNREFUSED'],
    },
    {
      name: 'a port the service has not',
      rule: rule(to('pod2')),
      from: 'pod1',
      host: clusterIp,
      port: 81,
      answers: ['ECONNREFUSED'],
    },
    {
      name: 'internal Local without one: dropped',
      rule: rule(to('pod2'), { internal: { kind: 'drop' } }),
      from: 'pod1',
      host: clusterIp,
      port: 80,
      answers: ['timeout'],
      userspaceAnswers: ['ECONNREFUSED'],
    },
    {
      name: 'external Local from outside',
      rule: rule(to('pod1', 'pod2'), local),
      from: 'outside',
      host: node,
      port: 30080,
      answers: ['pod1'],
      seenAs: [outside],
    },
    {
      name: 'external Local from outside, external IP',
      rule: rule(to('pod1', 'pod2'), local),
      from: 'outside',
      host: externalIp,
      port: 80,
      answers: ['pod1'],
      seenAs: [outside],
    },
    {
      name: 'external Local from a pod: all endpoints',
      rule: rule(to('pod1', 'pod2'), local),
      from: 'pod3',
      host: node,
      port: 30080,
      answers: ['pod1', 'pod2'],
    },
    {
      name: 'external Local from the node: all endpoints',
      rule: rule(to('pod1', 'pod2'), local),
      from: 'node',
      host: node,
      port: 30080,
      answers: ['pod1', 'pod2'],
    },
    {
      name: 'external Local without one, from outside: dropped',
      rule: rule(to('pod2'), nobodyHere),
      from: 'outside',
      host: node,
      port: 30080,
      answers: ['timeout'],
      userspaceAnswers: ['ECONNREFUSED'],
    },
    {
      name: 'external Local without one, from the node',
      rule: rule(to('pod2'), nobodyHere),
      from: 'node',
      host: node,
      port: 30080,
      answers: ['pod2'],
    },
  ];
}

const FLUSHES: Readonly<Record<string, readonly string[]>> = {
  nftables: [
    'nft flush ruleset',
    'nft flush table ip wherry-proxy',
    'nft flush chain ip6 wherry-proxy nat-output',
    'nft flush map ip wherry-proxy services',
  ],
  'iptables-nft': ['nft flush ruleset', 'iptables-nft -F', 'iptables-nft -t nat -F PREROUTING'],
  'iptables-kube': ['iptables -t nat -F KUBE-SERVICES'],
  'iptables-legacy': ['iptables-legacy -t nat -F', 'ip6tables-legacy -F'],
  ipvs: ['nft flush ruleset', 'ipvsadm --clear', 'ip addr flush dev kube-ipvs0', 'ip link del kube-ipvs0'],
  userspace: ['ip addr flush dev lo scope global'],
};

describe.each(DATAPLANES)('%s', (mode) => {
  const world = new NetnsWorld(`${process.pid}${mode[0]}`);
  beforeAll(async () => {
    await world.build();
    world.startRunner(mode, SERVICE_CIDRS);
  });
  afterAll(() => world.tearDown());

  describe.each(IP_FAMILIES)('%s', (family) => {
    const { to, rule } = new Rules(family);
    const { clusterIp } = SERVED[family];
    const { node } = ADDRESSES[family];

    // Upstream's iptables rules do not match other ports of a cluster IP.
    const cases = casesOf(family).filter(
      ({ name }) => mode !== 'iptables-kube' || name !== 'a port the service has not',
    );

    it.each(cases)('$name', async (one) => {
      await world.call('resync', [one.rule]);
      const expected = (mode === 'userspace' ? one.userspaceAnswers : undefined) ?? one.answers;
      const refused = /^[A-Z]|timeout/.test(expected[0] ?? '');
      const answers = await world.probe(
        one.from,
        one.rule.protocol as 'tcp',
        one.host,
        one.port,
        refused ? 1 : 40,
        refused ? 300 : 1000,
      );
      expect([...new Set(answers.map((answer) => answer.split(' ')[0]))].sort()).toEqual(expected);
      if (mode !== 'userspace' && one.seenAs !== undefined) {
        expect([...new Set(answers.map((answer) => answer.split(' ')[1]))]).toEqual(one.seenAs);
      }
    });

    it('keeps a client with affinity on its endpoint, and gives it another one when that is gone', async () => {
      const before = rule(to('pod1', 'pod2', 'pod3'), { affinitySeconds: 60 });
      await world.call('resync', [before]);
      const names = async () =>
        (await world.probe('outside', 'tcp', node, 30080, 12)).map((answer) => answer.split(' ')[0] as Pod);
      const first = await names();
      expect(new Set(first).size).toBe(1);
      const left = (['pod1', 'pod2', 'pod3'] as const).filter((pod) => pod !== first[0]);
      await world.call('apply', ruleChanges([before], [rule(to(...left), { affinitySeconds: 60 })]));
      const second = await names();
      expect(new Set(second).size).toBe(1);
      expect(left).toContain(second[0]);
    });

    it('keeps an open connection when its endpoint is removed, and sends new ones elsewhere', async () => {
      const before = rule(to('pod1'));
      await world.call('resync', [before]);
      const script = `const s = require('net').connect(80, '${clusterIp}'); s.on('data', (d) => process.stdout.write(d)); process.stdin.on('data', (d) => s.write(d));`;
      const client = world.spawn('pod3', script);
      const heard = () =>
        new Promise<string>((done) => client.stdout?.once('data', (data: Buffer) => done(String(data))));
      expect(await heard()).toContain('pod1');
      await world.call('apply', ruleChanges([before], [rule(to('pod2'))]));
      client.stdin?.write('still there?');
      expect(await heard()).toContain('pod1 still there?');
      expect((await world.probe('pod3', 'tcp', clusterIp, 80, 3)).map((answer) => answer.split(' ')[0])).toEqual([
        'pod2',
        'pod2',
        'pod2',
      ]);
    });

    if (mode !== 'userspace') {
      // Upstream's CleanStaleEntries, in pkg/proxy/conntrack, deletes only entries of UDP. But with upstream's
      // expire_nodest_conn, IPVS itself schedules a repeated SYN anew when its endpoint has the weight 0.
      const unanswered = mode === 'ipvs' ? 'pod2' : 'timeout';
      it(`ends a connection that a dead endpoint never answered with ${unanswered}, and sends new ones elsewhere`, async () => {
        const dead = family === 'IPv4' ? '192.0.2.9' : '2001:db8:2::9';
        const before = rule({ kind: 'forward', endpoints: [{ ip: dead, port: 8080 }] });
        await world.call('resync', [before]);
        const answers = world.probe('pod3', 'tcp', clusterIp, 80, 1, 8_000);
        const list = ['netns', 'exec', world.namespace('node'), 'conntrack', '-L', '-f', family.toLowerCase()];
        await expect
          .poll(() => String(execFileSync('ip', list, { stdio: 'pipe' })), { timeout: 5_000 })
          .toContain(dead);
        await world.call('apply', ruleChanges([before], [rule(to('pod2'))]));
        expect(await world.probe('pod3', 'tcp', clusterIp, 80, 1)).toEqual([expect.stringContaining('pod2')]);
        expect((await answers).map((answer) => answer.split(' ')[0])).toEqual([unanswered]);
      }, 15_000);
    }

    it('moves a UDP flow when its endpoint is removed, added or changes its port, but not while it is serving', async () => {
      const moved = endpointsOf(to('pod1')).map(({ ip }) => ({ ip, port: 8081 }));
      const step = [
        rule(to('pod1'), { protocol: 'udp' }),
        rule(to('pod2'), { protocol: 'udp' }),
        rule(to(), { protocol: 'udp' }),
        rule({ kind: 'forward', endpoints: moved }, { protocol: 'udp' }),
        rule(to('pod2'), { protocol: 'udp', serving: moved }),
      ];
      const script = `const s = require('dgram').createSocket('${family === 'IPv4' ? 'udp4' : 'udp6'}'); s.bind(0, () => console.log('bound')); s.on('message', (m) => process.stdout.write(String(m) + '\\n')); s.on('error', () => 0);
      process.stdin.on('data', () => s.send('x', 80, '${clusterIp}'));`;
      await world.call('resync', [step[0] as ServiceRule]);
      const client = world.spawn('pod3', script);
      await new Promise((done) => client.stdout?.once('data', done));
      const ask = async (waitMs = 10_000): Promise<string> => {
        const answer = new Promise<string>((done) => client.stdout?.once('data', (data: Buffer) => done(String(data))));
        const silence = new Promise<string>((done) => setTimeout(done, waitMs, 'silence').unref());
        client.stdin?.write('go');
        return (await Promise.race([answer, silence])).split(' ')[0] ?? '';
      };
      const answers = [await ask()];
      for (const [from, next] of [
        [0, 1],
        [1, 2],
        [2, 0],
        [0, 3],
        [3, 4],
        [4, 1],
      ] as const) {
        await world.call('apply', ruleChanges([step[from] as ServiceRule], [step[next] as ServiceRule]));
        // Step 2 has no endpoints, so no answer will come.
        answers.push(await ask(next === 2 ? 400 : undefined));
      }
      expect(answers).toEqual(['pod1', 'pod2', 'silence', 'pod1', 'pod1:8081', 'pod1:8081', 'pod2']);
    });

    // Upstream has no such rule in iptables mode.
    if (mode !== 'userspace' && mode !== 'iptables-kube') {
      it('drops packets to unallocated cluster IPs', async () => {
        const unused = family === 'IPv4' ? '10.96.9.9' : 'fd00:10:96::909';
        // The outside host has this address too, and would refuse the connection.
        execFileSync('ip', ['-n', world.namespace('outside'), 'addr', 'add', unused, 'dev', 'lo']);
        await world.call('resync', [rule(to('pod1'))]);
        for (const from of ['pod2', 'node'] as const) {
          expect(await world.probe(from, 'tcp', unused, 80, 1, 300)).toEqual(['timeout']);
        }
      });
    }

    it('serves without a gap while endpoints change', async () => {
      let current = rule(to('pod1', 'pod2', 'pod3'));
      await world.call('resync', [current]);
      let changes = 0;
      let done = false;
      // A change takes iptables as long as many connections do.
      const probing = (async () => {
        const all: string[] = [];
        while (all.length < 1500 || changes <= 20) {
          all.push(...(await world.probe('pod1', 'tcp', clusterIp, 80, 500)));
        }
        return all;
      })();
      void probing.then(() => {
        done = true;
      });
      const turns = [to('pod1'), to('pod2', 'pod3'), to('pod1', 'pod3'), to('pod1', 'pod2', 'pod3')];
      while (!done) {
        const next = rule(turns[changes++ % turns.length] as Target);
        await world.call('apply', ruleChanges([current], [next]));
        current = next;
        await new Promise((wait) => setTimeout(wait, 2));
      }
      const answers = await probing;
      expect(answers.filter((answer) => !answer.startsWith('pod'))).toEqual([]);
      expect(changes).toBeGreaterThan(20);
    });
  });

  it.each(FLUSHES[mode] ?? FLUSHES['nftables'] ?? [])('detects `%s`, and restores its rules', async (flush) => {
    const { rule, to } = new Rules('IPv4');
    const rules = [
      rule(to('pod1'), { affinitySeconds: 60 }),
      rule(to('pod2'), { key: 'other', port: 81, nodePort: 0 }),
    ];
    await world.call('resync', rules.slice(0, 1));
    await world.call('apply', ruleChanges(rules.slice(0, 1), rules));
    expect(await world.ask('isIntact')).toBe(true);
    world.run('node', ...flush.split(' '));
    expect(await world.ask('isIntact')).toBe(false);
    await world.call('resync', rules);
    expect(await world.ask('isIntact')).toBe(true);
    expect(await world.probe('pod3', 'tcp', SERVED.IPv4.clusterIp, 81)).toEqual([expect.stringContaining('pod2')]);
  });

  it('leaves nothing behind when cleaned up', async () => {
    await world.call(
      'resync',
      IP_FAMILIES.map((family) => new Rules(family)).map(({ rule, to }) => rule(to('pod1'))),
    );
    await world.call('cleanUp');
    for (const list of ['nft list ruleset', 'iptables-legacy-save', 'ip6tables-legacy-save']) {
      expect(world.run('node', ...list.split(' '))).not.toMatch(/wherry|KUBE-S/i);
    }
    expect(world.run('node', 'ip', 'addr')).not.toMatch(/10[.:]96|kube-ipvs0/);
    if (mode === 'ipvs') {
      expect(world.run('node', 'ipvsadm', '--save', '--numeric')).toBe('');
    }
  });
});
