import { expect, it } from 'vitest';
import type { EndpointSlice } from '../generated/types.ts';
import { primarySlices } from './primary-slices.ts';

const slice = (addressType: string, ...addresses: string[]): EndpointSlice => ({
  addressType,
  endpoints: addresses.map((address) => ({ addresses: [address] })),
});
const both = [slice('IPv4', '10.0.0.1'), slice('IPv6', 'fd00::1')];

it.each([
  ['the first family', ['IPv6', 'IPv4'], both, ['IPv6']],
  [
    'all when the first family has no endpoints',
    ['IPv4', 'IPv6'],
    [slice('IPv4'), slice('IPv6', 'fd00::1')],
    ['IPv4', 'IPv6'],
  ],
  ['all when ipFamilies is unset', undefined, both, ['IPv4', 'IPv6']],
])('selects %s', (_, ipFamilies, slices, expected) => {
  const service = { spec: ipFamilies === undefined ? {} : { ipFamilies } };
  expect(primarySlices(service, slices).map(({ addressType }) => addressType)).toEqual(expected);
});
