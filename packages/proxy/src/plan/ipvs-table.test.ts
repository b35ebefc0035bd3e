import { describe, expect, it } from 'vitest';
import { ruleTo } from '../testing/service-rule.ts';
import { boundAddresses, ipvsChanges, parseIpvs, stableAddresses, virtualServers } from './ipvs-table.ts';

const endpoint = (host) => ({ ip: `10.244.1.${host}`, port: 8080 });
const to = (...hosts) => ({ kind: 'forward', endpoints: hosts.map(endpoint) });
const ranges = { clusterCidrs: ['10.244.0.0/16'], nodePortCidrs: [], serviceCidrs: [] };
const node = stableAddresses(['127.0.0.1', '::1', 'fe80::1', '10.244.1.1', '192.0.2.1', '10.0.0.1', 'fd00::1'], ranges);

/** As ipvsadm 1.31 lists them. */
const listing = (...lines) =>
  [
    'IP Virtual Server version 1.2.1 (size=4096)',
    'Prot LocalAddress:Port Scheduler Flags',
    '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
    ...lines,
  ].join('\n');
const real = (host, weight, active, inactive) =>
  `  -> 10.244.1.${host}:8080             Masq    ${weight}      ${active}          ${inactive}         `;
const plan = (present, rules, scheduler = 'rr') =>
  ipvsChanges(parseIpvs(listing(...present)), virtualServers(rules, scheduler, node, ranges));
const web = '--tcp-service 10.96.0.5:80';

describe('virtualServers', () => {
  const rule = ruleTo(to(1, 2), { nodePort: 30080, externalIps: ['198.51.100.7', '192.0.2.1'], external: to(1) });
  const frontends = (rules, more = {}) =>
    [...virtualServers(rules, 'rr', node, { ...ranges, ...more })].map(
      ([name, { weights }]) => `${name} ${weights.size}`,
    );

  it('has one for each frontend, with the endpoints that its traffic policy allows', () => {
    expect(frontends([rule])).toEqual([
      `${web} 2`,
      '--tcp-service 198.51.100.7:80 1',
      '--tcp-service 192.0.2.1:80 1',
      '--tcp-service 192.0.2.1:30080 1',
      '--tcp-service 10.0.0.1:30080 1',
    ]);
    expect(boundAddresses(rule, node)).toEqual(['10.96.0.5', '198.51.100.7']);
  });

  it('serves NodePorts on the chosen addresses of the rule’s family', () => {
    const ipv6 = ruleTo({ kind: 'reject' }, { key: 'six', protocol: 'sctp', clusterIp: 'fd96::5', nodePort: 30081 });
    const nodePorts = frontends([rule, ipv6], { nodePortCidrs: ['10.0.0.0/8'] }).filter((name) =>
      name.includes(':300'),
    );
    expect(nodePorts).toEqual(['--tcp-service 10.0.0.1:30080 1', '--sctp-service [fd00::1]:30081 0']);
  });
});

describe('ipvsChanges', () => {
  const server = 'TCP  10.96.0.5:80 rr (flag-3)';
  const udp = (more) => ruleTo(to(2), { protocol: 'udp', ...more });
  const dns = ['UDP  10.96.0.5:80 rr (flag-3)', real(1, 1, 0, 3), real(2, 1, 0, 0)];

  it.each([
    ['a new Service', [], [ruleTo(to(1))], [`-A ${web} -s rr -b flag-3`, `-a ${web} -r 10.244.1.1:8080 -m -w 1`]],
    ['no change', [server, real(1, 1, 2, 3)], [ruleTo(to(1))], []],
    [
      'the new endpoint first, and weight 0 while connections last',
      [server, real(1, 1, 1, 0), real(3, 1, 0, 0)],
      [ruleTo(to(2))],
      [`-a ${web} -r 10.244.1.2:8080 -m -w 1`, `-e ${web} -r 10.244.1.1:8080 -m -w 0`, `-d ${web} -r 10.244.1.3:8080`],
    ],
    ['an endpoint that returns', [server, real(1, 0, 1, 0)], [ruleTo(to(1))], [`-e ${web} -r 10.244.1.1:8080 -m -w 1`]],
    ['UDP flows do not keep an endpoint', dns, [udp()], ['-d --udp-service 10.96.0.5:80 -r 10.244.1.1:8080']],
    [
      'unless it still serves',
      dns,
      [udp({ serving: [1, 2].map(endpoint) })],
      ['-e --udp-service 10.96.0.5:80 -r 10.244.1.1:8080 -m -w 0'],
    ],
    ['affinity', [server], [ruleTo(to(), { affinitySeconds: 60 })], [`-E ${web} -s rr -b flag-3 -p 60`]],
    ['the same affinity', [`${server} persistent 60`], [ruleTo(to(), { affinitySeconds: 60 })], []],
    [
      'only its own servers are deleted',
      [server, 'TCP  192.0.2.1:443 wlc', 'FWM  7 rr', real(1, 1, 0, 0)],
      [],
      [`-D ${web}`],
    ],
  ])('%s', (_, present, rules, changes) => {
    expect(plan(present, rules)).toEqual({ changes, drained: [] });
  });

  it('deletes a terminating endpoint after its last connection, which is no sign of a flush', () => {
    expect(plan([server, real(1, 0, 0, 1), real(2, 0, 0, 0)], [ruleTo(to())])).toEqual({
      changes: [],
      drained: [`-d ${web} -r 10.244.1.2:8080`],
    });
  });

  it.each([
    ['lc', `-E ${web} -s lc -b flag-3`],
    ['sh', `-E ${web} -s sh -b sh-fallback`],
  ])('changes the scheduler to %s, once', (scheduler, change) => {
    expect(plan([server], [ruleTo(to())], scheduler).changes).toEqual([change]);
    const changed = `TCP  10.96.0.5:80 ${scheduler} (${change.split(' ').at(-1)})`;
    expect(plan([changed], [ruleTo(to())], scheduler).changes).toEqual([]);
  });
});
