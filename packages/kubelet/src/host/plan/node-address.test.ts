import { expect, it } from 'vitest';
import { chooseNodeAddress } from './node-address.ts';

const ofInterfaces = new Map([
  ['lo', ['127.0.0.1', '::1']],
  ['eth1', ['198.51.100.2']],
  ['eth0', ['192.0.2.2', 'fe80::2', '2001:db8::2']],
]);
const routes = {
  IPv4: 'Iface\tDestination\tGateway\neth1\t006433C6\t00000000\neth0\t00000000\t010200C0\n',
  IPv6: `${'0'.repeat(32)} 00 ${'0'.repeat(32)} 00 00000003     eth0\n`,
};

it.each([
  [['198.51.100.2'], 'IPv4', '198.51.100.2'],
  [['2001:db8::2', '192.0.2.2'], 'IPv4', '192.0.2.2'],
  [['127.0.0.1'], 'IPv4', '192.0.2.2'],
  [['203.0.113.9'], 'IPv4', '192.0.2.2'],
  [[], 'IPv6', '2001:db8::2'],
])('a node whose name resolves to %j, preferring %s, has %s', (ofName, family, address) => {
  expect(chooseNodeAddress({ ofName, ofInterfaces, routes }, family)).toBe(address);
});
