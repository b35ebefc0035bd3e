import { describe, expect, it } from 'vitest';
import { nextAddresses, type PodRange, podRange } from './ipam.ts';

const range = (cidr: string): PodRange => podRange(cidr) ?? expect.unreachable(cidr);

describe('podRange', () => {
  it.each([
    ['10.244.1.7/24', { cidr: '10.244.1.0/24', gateway: '10.244.1.1', size: 253 }],
    ['10.1.2.0/30', { cidr: '10.1.2.0/30', gateway: '10.1.2.1', size: 1 }],
    ['fd00:10:244:1::/64', { cidr: 'fd00:10:244:1::/64', gateway: 'fd00:10:244:1::1', size: 65_533 }],
    ['fd00:10:244:a5::/57', { cidr: 'fd00:10:244:80::/57', gateway: 'fd00:10:244:80::1', size: 65_533 }],
  ])('reads %s', (cidr, expected) => {
    expect(podRange(cidr)).toMatchObject(expected);
  });

  it.each(['', '10.1.2.0', '10.1.2.0/31', '10.1.2.256/24', 'fd00::/127', 'fd00::'])('refuses "%s"', (cidr) => {
    expect(podRange(cidr)).toBeUndefined();
  });
});

describe('nextAddresses', () => {
  it('allocates all addresses but network, gateway and broadcast, round-robin', () => {
    const small = range('10.1.2.0/29');
    const taken = new Set<string>();
    let last: string | undefined;
    for (let count = 0; count < 5; count++) {
      last = nextAddresses([small], taken, last)?.[0];
      taken.add(last ?? '');
    }
    expect([...taken]).toEqual(['10.1.2.2', '10.1.2.3', '10.1.2.4', '10.1.2.5', '10.1.2.6']);
    expect(nextAddresses([small], taken, last)).toBeUndefined();
    taken.delete('10.1.2.3');
    expect(nextAddresses([small], taken, last)).toEqual(['10.1.2.3']);
  });

  it.each([
    { last: '10.1.2.7', next: '10.1.2.8' },
    { last: '10.1.2.254', next: '10.1.2.2' },
    { last: '10.1.9.7', next: '10.1.2.2' },
    { last: 'fd00::7', next: '10.1.2.2' },
    { last: 'nonsense', next: '10.1.2.2' },
  ])('continues after $last with $next, so a released address is reused last', ({ last, next }) => {
    expect(nextAddresses([range('10.1.2.0/24')], new Set(), last)).toEqual([next]);
  });

  it('gives a pod the same number in both families, free in both', () => {
    const both = [range('fd00:10:244:1::/64'), range('10.244.1.0/24')];
    expect(nextAddresses(both, new Set(['10.244.1.9']), 'fd00:10:244:1::8')).toEqual([
      'fd00:10:244:1::a',
      '10.244.1.10',
    ]);
  });
});
