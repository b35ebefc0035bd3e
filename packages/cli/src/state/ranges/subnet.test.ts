import { expect, test } from 'vitest';
import { chooseIpv6Subnet, chooseSubnet, ipv6PodNetwork, nodeAddress, podNetwork } from './subnet.ts';

test.each([
  { name: 'nothing is taken', taken: [], cidr: '172.30.0.0/24' },
  { name: 'an address inside it is taken', taken: ['172.30.0.7/32'], cidr: '172.30.1.0/24' },
  { name: 'a wider network covers it', taken: ['172.30.0.0/15'], cidr: '10.90.0.0/24' },
  { name: 'the default route and IPv6 mean nothing', taken: ['0.0.0.0/0', 'fe80::1/64', ''], cidr: '172.30.0.0/24' },
  { name: 'nor do the halves of a default route', taken: ['0.0.0.0/1', '128.0.0.0/1'], cidr: '172.30.0.0/24' },
  { name: 'all private addresses are routed', taken: ['10.0.0.0/8', '172.16.0.0/12'], cidr: '198.18.0.0/24' },
  { name: 'another cluster is there', taken: ['172.30.0.0/24', '172.30.1.0/24'], cidr: '172.30.2.0/24' },
])('chooseSubnet: $name', ({ taken, cidr }) => {
  const subnet = chooseSubnet(taken);
  expect(subnet).toEqual({ cidr, gateway: cidr.replace('0/24', '1') });
});

test('chooseSubnet fails when no subnet is free', () => {
  expect(() => chooseSubnet(['172.30.0.0/16', '10.90.0.0/16', '198.18.0.0/15'])).toThrow(/Cannot find a free network/);
});

test.each([
  { name: 'looks like the IPv4 one', taken: ['fd00::2/64', '172.30.4.0/24', '::/0'], cidr: 'fd00:172:30:4::/64' },
  { name: 'gives way to others', taken: ['fd00:172:30:4::1/64', 'fd00:172:30::/64'], cidr: 'fd00:172:30:1::/64' },
  { name: 'is written in canonical form', taken: ['fd00:172:30:4::1/64'], cidr: 'fd00:172:30::/64' },
])('chooseIpv6Subnet $name', ({ taken, cidr }) => {
  const subnet = chooseIpv6Subnet(taken, { cidr: '172.30.4.0/24', gateway: '172.30.4.1' });
  expect(subnet).toEqual({ cidr, gateway: cidr.replace('/64', '1') });
  expect(nodeAddress(subnet, 2)).toBe(cidr.replace('/64', '13'));
});

test('chooseIpv6Subnet fails when no subnet is free', () => {
  expect(() => chooseIpv6Subnet(['fd00::/8'], chooseSubnet([]))).toThrow(/Cannot find a free IPv6 network/);
});

test('ipv6PodNetwork has the numbers of the IPv4 one', () => {
  expect(ipv6PodNetwork('10.245.0.0/16')).toBe('fd00:10:245::/56');
});

test('podNetwork differs for each cluster on a machine, until none is left', () => {
  const of = (third: number) => podNetwork({ cidr: `172.30.${third}.0/24`, gateway: `172.30.${third}.1` });
  const all = Array.from({ length: 256 }, (_, third) => of(third)).filter((cidr) => cidr !== undefined);
  expect([of(0), of(1), of(12), of(64)]).toEqual([undefined, '10.245.0.0/16', '10.192.0.0/16', undefined]);
  expect(new Set(all).size).toBe(63);
  expect(all).not.toContain('10.244.0.0/16');
});

test('nodeAddress counts from .11', () => {
  const subnet = chooseSubnet([]);
  expect([0, 1, 2].map((index) => nodeAddress(subnet, index))).toEqual(['172.30.0.11', '172.30.0.12', '172.30.0.13']);
});
