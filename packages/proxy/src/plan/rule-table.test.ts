import { VirtualClock } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { ruleTo as rule } from '../testing/service-rule.ts';
import { contributionOf } from './contribution.ts';
import { RuleTable } from './rule-table.ts';
import type { ServiceRule, Target } from './service-rules.ts';

const options = { family: 'IPv4', clusterCidrs: ['10.244.0.0/16'], nodePortCidrs: [], serviceCidrs: [] } as const;

function to(...ips: string[]): Target {
  return { kind: 'forward', endpoints: ips.map((ip) => ({ ip, port: 8080 })) };
}

/** The commands of each step, without the table's name. */
function steps(...rules: (ServiceRule | undefined)[]): string[][] {
  const table = new RuleTable(options, new VirtualClock(0));
  table.take();
  return rules.map((next) => {
    const slots = table.contribution('r')?.slots;
    table.replace('r', next === undefined ? undefined : contributionOf(next, options, slots));
    return table.take().map((command) => command.replace(' ip wherry-proxy', ''));
  });
}

describe('RuleTable', () => {
  it('changes only elements when an endpoint is removed, and picks the chain by endpoint count', () => {
    const [, second] = steps(rule(to('10.244.0.1', '10.244.0.2', '10.244.0.3')), rule(to('10.244.0.2', '10.244.0.3')));
    expect(second).toEqual([
      'add chain service-tcp-2',
      'add rule service-tcp-2 meta l4proto tcp dnat ip to ip daddr . tcp dport . numgen random mod 2 map @service-endpoints-tcp',
      'add rule service-tcp-2 meta l4proto tcp dnat ip to ip daddr . tcp dport . numgen random mod 1 map @service-endpoints-tcp',
      'delete element service-endpoints-tcp { 10.96.0.5 . 80 . 0 }',
      'delete element services { 10.96.0.5 . tcp . 80 }',
      'delete element service-endpoints-tcp { 10.96.0.5 . 80 . 2 }',
      'add element service-endpoints-tcp { 10.96.0.5 . 80 . 0 : 10.244.0.3 . 8080 }',
      'add element services { 10.96.0.5 . tcp . 80 : goto service-tcp-2 }',
    ]);
  });

  it('keeps small shared chains, and removes large ones with their last service', () => {
    const many = Array.from({ length: 40 }, (_, index) => `10.244.1.${index}`);
    const [, second] = steps(rule(to(...many)), rule(to('10.244.0.2')));
    expect(second?.filter((command) => command.includes('chain'))).toEqual([
      'add chain service-tcp-1',
      'flush chain service-tcp-40',
      'delete chain service-tcp-40',
    ]);
    const [, , third] = steps(rule(to('10.244.0.1')), undefined, rule(to('10.244.0.1')));
    expect(third?.filter((command) => command.includes('chain'))).toEqual([]);
  });

  it('drops packets to unallocated cluster IPs', () => {
    const commands = new RuleTable({ ...options, serviceCidrs: ['10.96.0.0/12'] }, new VirtualClock(0)).take();
    expect(commands).toContain('add element ip wherry-proxy service-cidrs { 10.96.0.0/12 }');
    expect(commands.filter((command) => command.endsWith('@service-cidrs drop'))).toHaveLength(2);
    expect(new RuleTable(options, new VirtualClock(0)).take().join()).not.toContain('service-cidrs');
  });

  it('puts IPv6 addresses in a separate table', () => {
    const family = 'IPv6';
    const table = new RuleTable({ ...options, family, clusterCidrs: ['fd00:10::/56'] }, new VirtualClock(0));
    const affine = rule(to('fd00::1'), { clusterIp: 'fd00::5', affinitySeconds: 60 });
    table.replace('r', contributionOf(affine, table.options));
    const commands = table.take();
    expect(commands.filter((command) => !command.includes(' ip6 wherry-proxy'))).toEqual([]);
    expect(commands.filter((command) => / ip [sd]addr|ipv4/.test(command))).toEqual([]);
    expect(commands.filter((command) => command.endsWith('dnat ip6 to [fd00::1]:8080'))).toHaveLength(1);
  });

  it('emits no commands for an unchanged rule', () => {
    expect(steps(rule(to('10.244.0.1')), rule(to('10.244.0.1')))[1]).toEqual([]);
  });

  it('replaces an endpoint in its slot', () => {
    const [, second] = steps(rule(to('10.244.0.1', '10.244.0.2')), rule(to('10.244.0.2', '10.244.0.9')));
    expect(second?.filter((command) => !command.includes('hairpins'))).toEqual([
      'delete element service-endpoints-tcp { 10.96.0.5 . 80 . 0 }',
      'add element service-endpoints-tcp { 10.96.0.5 . 80 . 0 : 10.244.0.9 . 8080 }',
    ]);
  });

  it.each<[string, Partial<ServiceRule>, string[]]>([
    [
      'reject',
      { internal: { kind: 'reject' } },
      ['add element refused-services { 10.96.0.5 . tcp . 80 : goto reject-traffic }'],
    ],
    ['drop', { internal: { kind: 'drop' } }, ['add element refused-services { 10.96.0.5 . tcp . 80 : drop }']],
    [
      'a node port under the Local policy without local endpoints: dropped outside, served on the node',
      {
        internal: { kind: 'reject' },
        nodePort: 30080,
        keepsClientAddress: true,
        external: { kind: 'drop' },
        shortcut: to('10.244.9.1'),
      },
      [
        'add element refused-services { 10.96.0.5 . tcp . 80 : goto reject-traffic }',
        'add element refused-node-ports { tcp . 30080 : drop }',
        'add element node-port-endpoints-tcp { 30080 . 65536 : 10.244.9.1 . 8080 }',
        'add element node-port-shortcuts { tcp . 30080 : goto node-port-shortcut-tcp-1 }',
        'add element node-ports { tcp . 30080 : goto node-port-local-tcp-0 }',
      ],
    ],
  ])('%s', (_, more, expected) => {
    const [commands] = steps(rule({ kind: 'reject' }, more));
    const ignored = /^add (chain|rule) |cluster-ips|hairpins/;
    expect(commands?.filter((command) => !ignored.test(command))).toEqual(expected);
  });

  it('gives a Service with affinity one set per endpoint, and deletes it with the endpoint', () => {
    const [first, second] = steps(
      rule(to('10.244.0.1', '10.244.0.2'), { affinitySeconds: 60 }),
      rule(to('10.244.0.1'), { affinitySeconds: 60 }),
    );
    expect(first?.filter((command) => command.startsWith('add set'))).toHaveLength(2);
    expect(second?.filter((command) => command.startsWith('add'))).toHaveLength(2);
    expect(second?.at(-1)).toMatch(/^delete set affinity-/);
  });

  it('keeps the hairpin entry of a former endpoint for a while, since packets may be in flight', async () => {
    const clock = new VirtualClock(0);
    const table = new RuleTable(options, clock);
    const hairpinsAfter = (...ips: string[]) => {
      table.replace('r', contributionOf(rule(to(...ips)), options));
      return table.take().filter((command) => command.includes('element ip wherry-proxy hairpins'));
    };
    hairpinsAfter('10.244.0.1', '10.244.0.2');
    expect(hairpinsAfter('10.244.0.3')).toEqual(['add element ip wherry-proxy hairpins { 10.244.0.3 . 10.244.0.3 }']);
    await clock.advance(9_000);
    expect(hairpinsAfter('10.244.0.2')).toEqual([]);
    await clock.advance(1_000);
    expect(hairpinsAfter('10.244.0.2')).toEqual([
      'delete element ip wherry-proxy hairpins { 10.244.0.1 . 10.244.0.1 }',
    ]);
  });

  it('keeps entries that another rule still needs', () => {
    const table = new RuleTable(options, new VirtualClock(0));
    table.take();
    table.replace('a', contributionOf(rule(to('10.244.0.1')), options));
    table.replace('b', contributionOf(rule(to('10.244.0.1'), { clusterIp: '10.96.0.6' }), options));
    table.take();
    table.replace('a', undefined);
    const commands = table.take().join('\n');
    expect(commands).not.toMatch(/hairpins|chain/);
    expect(commands).toContain('delete element ip wherry-proxy services { 10.96.0.5 . tcp . 80 }');
  });

  it('gives a contested address to the first of two rules, then to the other', () => {
    const table = new RuleTable(options, new VirtualClock(0));
    table.take();
    const claim = (owner: string, ip: string) =>
      table.replace(
        owner,
        contributionOf(
          rule({ kind: 'reject' }, { external: to(ip), externalIps: ['192.0.2.1'], clusterIp: owner }),
          options,
        ),
      );
    claim('10.96.0.7', '10.244.0.7');
    claim('10.96.0.8', '10.244.0.8');
    const key = '192.0.2.1 . 80 . 0 : ';
    expect(table.take().filter((command) => command.includes(key))).toEqual([
      `add element ip wherry-proxy service-endpoints-tcp { ${key}10.244.0.7 . 8080 }`,
    ]);
    table.replace('10.96.0.7', undefined);
    expect(table.take().filter((command) => command.includes(key))).toEqual([
      `add element ip wherry-proxy service-endpoints-tcp { ${key}10.244.0.8 . 8080 }`,
    ]);
  });
});
