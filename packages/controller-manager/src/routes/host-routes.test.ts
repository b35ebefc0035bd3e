import { expect, it } from 'vitest';
import { nodeAddress, parseRoutes, routeCommands } from './host-routes.ts';

it('routeCommands changes only what differs', () => {
  const route = (destination: string, via: string) => ({ destination, via });
  expect(routeCommands([route('a', '1'), route('b', '1')], [route('a', '1'), route('c', '2')])).toBe(
    'route del b proto 88\nroute replace c via 2 proto 88',
  );
});

it('parseRoutes omits routes without a gateway', () => {
  expect(parseRoutes('')).toEqual([]);
  expect(parseRoutes('[{"dst":"10.1.0.0/24","gateway":"10.0.0.1"},{"dst":"10.2.0.0/24","dev":"eth0"}]')).toEqual([
    { destination: '10.1.0.0/24', via: '10.0.0.1' },
  ]);
});

it.each([
  [['fd00::1', '10.0.0.1'], 'IPv4', '10.0.0.1'],
  [['fd00::1', '10.0.0.1'], 'IPv6', 'fd00::1'],
  [['10.0.0.1'], 'IPv6', undefined],
  [['127.128.0.1'], 'IPv4', undefined],
  [['::1'], 'IPv6', undefined],
] as const)('of %j nodeAddress picks for %s %s', (addresses, family, expected) => {
  const status = { addresses: addresses.map((address) => ({ type: 'InternalIP', address })) };
  expect(nodeAddress(status, family)).toBe(expected);
});
