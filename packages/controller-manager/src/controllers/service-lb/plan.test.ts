import type { Service } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { nextAddress, parseRanges } from './addresses.ts';
import { CLEANUP_FINALIZER, planBalancer } from './plan.ts';

const ranges = parseRanges(['192.0.2.8/30', '192.0.2.32/32']);

const lastAllocated = new Map([['IPv4', '192.0.2.8']] as const);

const balancer = (more: Partial<Service['spec']> = {}, ...addresses: readonly string[]): Service => ({
  metadata: { name: 'web', namespace: 'ns', ...(addresses.length > 0 && { finalizers: [CLEANUP_FINALIZER] }) },
  spec: { type: 'LoadBalancer', ...more },
  ...(addresses.length > 0 && { status: { loadBalancer: { ingress: addresses.map((ip) => ({ ip })) } } }),
});

describe('planBalancer', () => {
  const ensure = (...addresses: string[]) => ({ kind: 'ensure', addresses, finalizers: [CLEANUP_FINALIZER] });
  it.each<[string, Service, object | undefined]>([
    ['gives the next free address', balancer(), ensure('192.0.2.9')],
    ['leaves one that has its address', balancer({}, '192.0.2.8'), undefined],
    ['takes back an address that is another’s', balancer({}, '192.0.2.10'), ensure('192.0.2.9')],
    ['replaces an address outside its ranges', balancer({}, '203.0.113.1'), ensure('192.0.2.9')],
    ['gives the address asked for', balancer({ loadBalancerIP: '192.0.2.32' }), ensure('192.0.2.32')],
    [
      'refuses one that is taken',
      balancer({ loadBalancerIP: '192.0.2.10' }),
      { kind: 'refuse', why: 'loadBalancerIP 192.0.2.10 belongs to another Service' },
    ],
    [
      'refuses one from elsewhere',
      balancer({ loadBalancerIP: '10.0.0.1' }),
      { kind: 'refuse', why: 'loadBalancerIP 10.0.0.1 is not one of this provider’s'.replace('’', "'") },
    ],
    ['leaves classes to their providers', balancer({ loadBalancerClass: 'example.com/vip' }), undefined],
    [
      'releases the address of a Service that is no longer a LoadBalancer',
      balancer({ type: 'ClusterIP' }, '192.0.2.8'),
      { kind: 'release', finalizers: [], why: 'the type is no longer LoadBalancer' },
    ],
    ['has nothing to do with other types', balancer({ type: 'NodePort' }), undefined],
  ])('%s', (_, service, expected) => {
    const isTaken = (address: string) => address === '192.0.2.10';
    expect(planBalancer({ service, ranges, isTaken, lastAllocated })).toEqual(expected);
  });

  it('fails when no address is free', () => {
    const plan = planBalancer({ service: balancer(), ranges, isTaken: () => true, lastAllocated });
    expect(plan).toEqual({ kind: 'refuse', why: 'all IPv4 addresses are in use' });
  });
});

describe('planBalancer with ranges of both families', () => {
  const both = parseRanges(['192.0.2.8/30', 'fd00:8::/120']);
  const dual = { ipFamilies: ['IPv6', 'IPv4'] };
  it.each<[string, Service, readonly string[] | undefined]>([
    ['one of each, in the order of the Service', balancer(dual), ['fd00:8::', '192.0.2.9']],
    ['one where it wants one', balancer({ ipFamilies: ['IPv6'] }), ['fd00:8::']],
    [
      'a second one beside the first',
      balancer({ ipFamilies: ['IPv4', 'IPv6'] }, '192.0.2.8'),
      ['192.0.2.8', 'fd00:8::'],
    ],
    ['nothing when it has both', balancer(dual, 'fd00:8::7', '192.0.2.8'), undefined],
    ['only one back', balancer({ ipFamilies: ['IPv4'] }, '192.0.2.8', 'fd00:8::7'), ['192.0.2.8']],
    ['the one asked for', balancer({ ...dual, loadBalancerIP: 'fd00:8::5' }), ['fd00:8::5', '192.0.2.9']],
  ])('gives %s', (_, service, expected) => {
    const plan = planBalancer({ service, ranges: both, isTaken: () => false, lastAllocated });
    expect(plan?.kind === 'ensure' ? plan.addresses : plan).toEqual(expected);
  });
  it('refuses an IP family for which it has no range', () => {
    const service = balancer({ ipFamilies: ['IPv6'] });
    const plan = planBalancer({ service, ranges, isTaken: () => false, lastAllocated });
    expect(plan).toEqual({ kind: 'refuse', why: 'this provider has no IPv6 addresses' });
  });
});

it('nextAddress wraps around all ranges', () => {
  const free = (...taken: string[]) => nextAddress(ranges, (address) => taken.includes(address), '192.0.2.11');
  expect(free()).toBe('192.0.2.32');
  expect(free('192.0.2.32')).toBe('192.0.2.8');
});
