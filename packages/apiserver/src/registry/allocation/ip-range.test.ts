import { describe, expect, it } from 'vitest';
import { addressAt, freeAddress, type IpRange, ipRange, isUsable, parseServiceRanges } from './ip-range.ts';

function rangeOf(cidr: string): IpRange {
  const range = ipRange(cidr);
  if (range === undefined) {
    throw new Error(cidr);
  }
  return range;
}

const range = rangeOf('10.96.0.0/24');

describe('ip range', () => {
  it('determines which addresses a Service may have', () => {
    expect(['10.96.0.1', '10.96.0.254'].map((address) => isUsable(range, address))).toEqual([true, true]);
    expect(['10.96.0.0', '10.96.0.255', '10.97.0.1', 'x'].map((address) => isUsable(range, address))).toEqual([
      false,
      false,
      false,
      false,
    ]);
    expect(addressAt(range, 10)).toBe('10.96.0.10');
  });

  it('allocates above the static band first, then within it, until it is exhausted', () => {
    const taken = new Set<string>();
    const next = () =>
      freeAddress(
        range,
        (address) => taken.has(address),
        (max) => max - 1,
      );
    for (let address = next(); address !== undefined; address = next()) {
      taken.add(address);
    }
    const given = [...taken].map((address) => Number(address.split('.')[3]));
    expect(given).toHaveLength(254);
    expect(Math.min(...given.slice(0, 254 - 16))).toBe(17);
    expect(Math.max(...given.slice(254 - 16))).toBe(16);
  });

  it('supports IPv6, which has no broadcast address', () => {
    const range6 = rangeOf('fd00:10:96::/112');
    const addresses = ['fd00:10:96::', 'fd00:10:96::1', 'FD00:10:96:0::ffff', 'fd00:10:96::1:0', '10.96.0.1'];
    expect(addresses.map((address) => isUsable(range6, address))).toEqual([false, true, true, false, false]);
    expect(addressAt(range6, 10)).toBe('fd00:10:96::a');
    const nothing = () => false;
    expect(freeAddress(range6, nothing, (max) => max - 1)).toBe('fd00:10:96::ffff');
    expect(freeAddress(rangeOf('fd00::/64'), nothing, (max) => max - 1)).toBe('fd00::1:0:0');
  });
});

describe('--service-cluster-ip-range', () => {
  it.each([
    ['10.96.0.0/12', ['IPv4']],
    ['fd00:10:96::/112', ['IPv6']],
    ['10.96.0.0/12,fd00:10:96::/112', ['IPv4', 'IPv6']],
    ['fd00:10:96::/112, 10.96.0.0/12', ['IPv6', 'IPv4']],
  ])('accepts %s', (text, families) => {
    expect(parseServiceRanges(text).map(({ family }) => family)).toEqual(families);
  });

  it.each([
    '10.0.0.0',
    '10.0.0.0/33',
    '10.0.0.0/30',
    '10.0.0.0/7',
    'fd00::/63',
    '10.0.0.0/16,10.1.0.0/16',
    '10.0.0.0/16,fd00::/112,fd01::/112',
    '10.0.0.0/16,',
  ])('refuses %s', (text) => {
    expect(() => parseServiceRanges(text)).toThrow('as service range');
  });
});
