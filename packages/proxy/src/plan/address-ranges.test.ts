import { expect, it } from 'vitest';
import { blockContains, blockElements } from './address-ranges.ts';

it.each<[string, string[], string[]]>([
  ['10.0.0.0/30', [], ['10.0.0.0-10.0.0.3']],
  ['10.0.0.7/32', [], ['10.0.0.7']],
  ['10.0.0.0/29', ['10.0.0.2/31', '10.0.0.7/32'], ['10.0.0.0-10.0.0.1', '10.0.0.4-10.0.0.6']],
  ['10.0.0.0/30', ['10.0.0.0/30'], []],
  ['0.0.0.0/0', ['0.0.0.0/1'], ['128.0.0.0-255.255.255.255']],
  // As the API reads it, not as an octal number.
  ['010.0.0.8/32', [], ['10.0.0.8']],
  ['fd00::/126', ['fd00::1/128', '10.0.0.0/8'], ['fd00::', 'fd00::2-fd00::3']],
  ['::/0', ['8000::/1'], ['::-7fff:ffff:ffff:ffff:ffff:ffff:ffff:ffff']],
])('%s without %j', (cidr, except, elements) => expect(blockElements(cidr, except)).toEqual(elements));

it('blockContains honours except ranges', () => {
  expect(blockContains('10.0.0.1', '10.0.0.0/8', ['10.1.0.0/16'])).toBe(true);
  expect(blockContains('10.1.0.1', '10.0.0.0/8', ['10.1.0.0/16'])).toBe(false);
  expect(blockContains('fd00:1::1', 'fd00::/16', ['fd00:2::/32'])).toBe(true);
  expect(blockContains('fd00:2::1', 'fd00::/16', ['fd00:2::/32'])).toBe(false);
  expect(blockContains('::a00:1', '10.0.0.0/8')).toBe(false);
});
