import type { Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import {
  formatResolvConf,
  nodeHostsFile,
  parseResolvConf,
  podHostname,
  podHostsFile,
  podResolver,
  truncateResolver,
} from './dns.ts';

const pod = (spec: Partial<NonNullable<Pod['spec']>>): Pod => ({
  metadata: { name: 'web-1', namespace: 'shop' },
  spec: { containers: [], ...spec },
});
const cluster = { nameservers: ['10.96.0.10'], domain: 'cluster.local' };
const host = parseResolvConf('nameserver 127.0.0.11\nnameserver 192.0.2.53\nsearch corp.example # x\noptions edns0\n');

describe('podResolver', () => {
  const text = (spec: Partial<NonNullable<Pod['spec']>>) => formatResolvConf(podResolver(pod(spec), cluster, host));
  it('uses the cluster DNS, with its search domains first', () => {
    expect(text({})).toBe(
      'search shop.svc.cluster.local svc.cluster.local cluster.local corp.example\nnameserver 10.96.0.10\noptions ndots:5\n',
    );
  });
  it('never passes on a resolver on another namespace’s loopback', () => {
    expect(text({ dnsPolicy: 'Default' })).toBe('search corp.example\nnameserver 192.0.2.53\noptions edns0\n');
  });
  it('uses the node’s resolver for hostNetwork pods, unless dnsPolicy overrides that', () => {
    expect(text({ hostNetwork: true })).toContain('nameserver 192.0.2.53');
    expect(text({ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' })).toContain('nameserver 10.96.0.10');
  });
  it('uses only dnsConfig for None, and lets its options override', () => {
    const dnsConfig = {
      nameservers: ['1.1.1.1'],
      searches: ['x'],
      options: [{ name: 'ndots', value: '2' }, { name: 'rotate' }],
    };
    expect(text({ dnsPolicy: 'None', dnsConfig })).toBe('search x\nnameserver 1.1.1.1\noptions ndots:2 rotate\n');
    expect(text({ dnsConfig })).toContain('options ndots:2 rotate\n');
  });
});

describe('truncateResolver', () => {
  const many = (count: number, name: string) => Array.from({ length: count }, (_, index) => `${name}${index}`);
  const own = { options: [], nameservers: ['1.1.1.1', '2.2.2.2', '3.3.3.3'], searches: many(32, 'x') };
  it('keeps a configuration within the limits', () => {
    expect(truncateResolver(own)).toEqual({ resolver: own, problems: [] });
  });
  it('truncates a configuration beyond the limits, and reports it', () => {
    const { resolver, problems } = truncateResolver({
      ...own,
      nameservers: [...own.nameservers, '4.4.4.4'],
      searches: many(33, 'x'),
    });
    expect(resolver).toEqual(own);
    expect(problems.map(({ message }) => message)).toEqual([
      'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: 1.1.1.1 2.2.2.2 3.3.3.3',
      `Search Line limits were exceeded, some search paths have been omitted, the applied search line is: ${own.searches.join(' ')}`,
    ]);
    const long = many(10, 'l'.repeat(249));
    expect(truncateResolver({ ...own, searches: long }).resolver.searches).toEqual(long.slice(0, 8));
  });
});

it('names a search domain and an option once', () => {
  const options = ['2', '3'].map((value) => ({ name: 'ndots', value }));
  const dotted = parseResolvConf('search cluster.local. .');
  expect(podResolver(pod({ dnsConfig: { options } }), cluster, dotted)).toMatchObject({
    searches: ['shop.svc.cluster.local', 'svc.cluster.local', 'cluster.local'],
    options: ['ndots:3'],
  });
});

it('gives a pod the node’s resolver where the cluster has none', () => {
  const onHost = pod({ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' });
  expect(podResolver(onHost, { ...cluster, nameservers: [] }, host)).toEqual(host);
});

describe('hosts files', () => {
  it('names the pod at each address, with its domain if it has one', () => {
    expect(podHostsFile(pod({}), ['10.0.0.5', 'fd00::5'], 'cluster.local')).toContain(
      '\n10.0.0.5\tweb-1\nfd00::5\tweb-1\n',
    );
    const named = pod({ hostname: 'db', subdomain: 'peers', hostAliases: [{ ip: '1.2.3.4', hostnames: ['a', 'b'] }] });
    const file = podHostsFile(named, ['10.0.0.5'], 'cluster.local');
    expect(file).toContain('\n10.0.0.5\tdb.peers.shop.svc.cluster.local\tdb\n');
    expect(file).toContain('\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\n');
    expect(file).toContain('# Entries added by HostAliases.\n1.2.3.4\ta\tb\n');
  });
  it('keeps the node’s hosts file for hostNetwork pods', () => {
    expect(nodeHostsFile(pod({}), '127.0.0.1 localhost\n')).toBe(
      '# Kubernetes-managed hosts file (host network).\n127.0.0.1 localhost\n',
    );
  });
  it('truncates names to the length of a DNS label', () => {
    expect(podHostname({ metadata: { name: `${'a'.repeat(62)}-b` } }, 'x').hostname).toBe('a'.repeat(62));
  });
});

it('podHostname is exactly hostnameOverride when that is set', () => {
  const spec = { hostname: 'a', subdomain: 'b', hostnameOverride: 'c.d', containers: [] };
  expect(podHostname({ metadata: { name: 'p' }, spec }, 'cluster.local')).toEqual({ hostname: 'c.d', domain: '' });
});

it('leaves out a search path that is longer than a domain name, with a warning', () => {
  const { resolver, problems } = truncateResolver({ nameservers: [], searches: ['a'.repeat(254), 'b'], options: [] });
  expect(resolver.searches).toEqual(['b']);
  expect(problems).toEqual([
    { limit: 'Search Line', message: expect.stringMatching(/^Search Line limits were exceeded.*: b$/) },
  ]);
});

it('takes no search path from the keyword domain', () => {
  expect(parseResolvConf('domain corp.example\n').searches).toEqual([]);
});

it('cuts a hostnameOverride of 64 characters', () => {
  expect(podHostname(pod({ hostnameOverride: `${'a'.repeat(62)}.b` }), 'x').hostname).toBe('a'.repeat(62));
});
