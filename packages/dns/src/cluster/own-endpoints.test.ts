import { expect, it } from 'vitest';
import { ownSlices, publishedAddresses } from './own-endpoints.ts';

it('a server with an address of each family has a slice for each', () => {
  const slices = ownSlices('own', publishedAddresses(['172.30.0.1', 'FD00:30::1']), 53);
  expect(slices.map(({ metadata, addressType, endpoints }) => [metadata?.name, addressType, endpoints])).toMatchObject([
    ['own', 'IPv4', [{ addresses: ['172.30.0.1'] }]],
    ['own-ipv6', 'IPv6', [{ addresses: ['fd00:30::1'] }]],
  ]);
});

it.each([
  [['0.0.0.0'], '--publish-address must name'],
  [['::'], '--publish-address must name'],
  [['localhost'], 'not an IP address'],
  [['10.0.0.1', '10.0.0.2'], 'one address of each IP family'],
])('refuses to publish %j', (texts, why) => expect(() => publishedAddresses(texts)).toThrow(why));
