import { expect, it } from 'vitest';
import { hollowAddress } from '../../hollow/plan/address.ts';
import { checkOwnLabels, isExternalProvider, parseLabels, parseNodeIps, parseTaint } from './node-flags.ts';

it('parseLabels keeps everything after the first equals sign as the value', () => {
  expect(parseLabels(['type=hollow', 'empty='])).toEqual({ type: 'hollow', empty: '' });
});

it.each([
  ['a=b:NoSchedule', { key: 'a', value: 'b', effect: 'NoSchedule' }],
  ['a:NoExecute', { key: 'a', effect: 'NoExecute' }],
])('parseTaint reads %s', (flag, taint) => {
  expect(parseTaint(flag)).toEqual(taint);
});

it.each(['a=b', 'a=b:Never', ':NoSchedule'])('parseTaint refuses %s', (flag) => {
  expect(() => parseTaint(flag)).toThrow('write key=value:effect');
});

it.each([
  [0, '127.128.0.1'],
  [254, '127.128.0.255'],
  [255, '127.128.1.0'],
  [9_999, '127.128.39.16'],
])('hollowAddress gives node %d the address %s', (index, address) => {
  expect(hollowAddress('127.128.0.0/16', index)).toBe(address);
});

it('hollowAddress refuses more nodes than the network has addresses', () => {
  expect(() => hollowAddress('127.128.0.0/30', 3)).toThrow(/network 127\.128\.0\.0\/30 is full/);
  expect(() => hollowAddress('nonsense', 0)).toThrow(/write an IPv4 CIDR/);
});

it('parseNodeIps reads one address, or one of each family', () => {
  expect(parseNodeIps('192.0.2.1')).toEqual(['192.0.2.1']);
  expect(parseNodeIps('2001:DB8:0::1, 192.0.2.1')).toEqual(['2001:db8::1', '192.0.2.1']);
});

it.each([
  ['', 'must contain either a single IP or a dual-stack pair of IPs'],
  ['192.0.2.1,192.0.2.2', 'must contain either a single IP or a dual-stack pair of IPs'],
  ['host-1', 'could not parse "host-1"'],
])('parseNodeIps refuses "%s"', (flag, why) => {
  expect(() => parseNodeIps(flag)).toThrow(`bad --node-ip "${flag}": ${why}`);
});

it('the only cloud provider is "external"', () => {
  expect([undefined, '', 'external'].map((flag) => isExternalProvider(flag))).toEqual([false, false, true]);
  expect(() => isExternalProvider('aws')).toThrow('"aws" was specified, but built-in cloud providers are disabled');
});

it('refuses the labels that a node may not give itself', () => {
  const labels = { a: '', 'node.kubernetes.io/b': '', 'node-role.kubernetes.io/worker': '' };
  expect(() => checkOwnLabels(labels)).toThrow('--node-labels: [node-role.kubernetes.io/worker]');
});
