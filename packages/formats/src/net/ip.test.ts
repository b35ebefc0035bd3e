import { expect, test } from 'vitest';
import { canonicalIp, isInCidr, isIpv6, parseCidr, parseIp, parseStrictIp } from './ip.ts';
import { formatIpNumber, parseIpBlock, parseIpNumber } from './ip-numbers.ts';

test.each([
  ['10.0.0.1', '10.0.0.1'],
  ['010.0.0.1', '10.0.0.1'],
  ['::', '::'],
  ['0:0:0:0:0:0:0:1', '::1'],
  ['2001:DB8:0:0:1:0:0:1', '2001:db8::1:0:0:1'],
  ['1:2:3:0:5:6:7:8', '1:2:3:0:5:6:7:8'],
  ['::ffff:1.2.3.4', '1.2.3.4'],
])('%s is the address %s', (text, canonical) => {
  expect(parseIp(text)).toBeDefined();
  expect(canonicalIp(text)).toBe(canonical);
  expect(isIpv6(text)).toBe(canonical.includes(':'));
});

test.each(['', '256.0.0.1', '1.2.3', '0x1.2.3.4', '1:2:3:4:5:6:7', '1::2::3', 'fe80::g', 'fe80::1%eth0', '1.2.3.4::'])(
  '"%s" is not an address',
  (text) => expect(parseIp(text)).toBeUndefined(),
);

test.each([
  ['10.0.100.0', true],
  ['0db8::0001', true],
  ['00ff::1.2.3.4', true],
  ['010.0.0.1', false],
  ['10.0.0.00', false],
  ['::ffff:1.02.3.4', false],
])('%s is an address to the strict parser: %s', (text, isAddress) => {
  expect(parseStrictIp(text)).toEqual(isAddress ? parseIp(text) : undefined);
  expect(parseIp(text)).toBeDefined();
});

test.each(['10.0.0.0', '10.0.0.0/33', '10.0.0.0/', '::/129', '10.0.0.0/8/8'])('"%s" is not a CIDR', (text) => {
  expect(parseCidr(text)).toBeUndefined();
});

test.each([
  ['10.100.1.1', '10.96.0.0/12', true],
  ['10.112.0.0', '10.96.0.0/12', false],
  ['10.96.0.1', '10.100.3.4/12', true],
  ['1.2.3.4', '0.0.0.0/0', true],
  ['::1', '0.0.0.0/0', false],
  ['fd00::ff', 'fd00::/120', true],
  ['fd00::100', 'fd00::/120', false],
])('%s in %s: %s', (address, cidr, expected) => expect(isInCidr(address, cidr)).toBe(expected));

test('addresses and CIDRs convert to integers and back', () => {
  expect(parseIpBlock('10.0.1.9/24')).toEqual({ family: 'IPv4', prefixLength: 24, first: 0x0a000100n, size: 256n });
  expect(parseIpNumber('::1:0')).toEqual({ family: 'IPv6', value: 0x10000n });
  expect(formatIpNumber('IPv6', (0xfd00n << 112n) + 257n)).toBe('fd00::101');
});
