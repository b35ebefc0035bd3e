import { expect, it } from 'vitest';
import { isHollowKubelet, proxyableHost } from './proxyable.ts';

const names = new Map([
  ['worker', ['10.0.0.1', 'fd00::1']],
  ['both', ['10.0.0.1', '::1']],
  ['127.1', ['127.0.0.1']],
  ['fe80::1%eth0', ['fe80::1%eth0']],
]);
const outbound = {
  lookUp: async (name: string) => names.get(name) ?? Promise.reject(new Error(`no such host ${name}`)),
};

it.each([
  ['10.0.0.1', '10.0.0.1'],
  ['fd00::1', 'fd00::1'],
  ['::ffff:10.0.0.1', '10.0.0.1'],
  ['0177.0.0.1', '177.0.0.1'],
  ['worker', 'worker'],
])('dials %s as %s', async (host, dialled) => {
  expect(await proxyableHost(host, outbound)).toBe(dialled);
});

it.each([
  ...['127.0.0.1', '127.128.0.1', '0.0.0.0', '169.254.1.1', '224.0.0.1', '255.255.255.255'],
  ...['::', '::1', '::ffff:127.0.0.1', '::ffff:7f00:1', 'fe80::1', 'ff02::1'],
  ...['both', '127.1', 'fe80::1%eth0'],
])('refuses %s', async (host) => {
  await expect(proxyableHost(host, outbound)).rejects.toMatchObject({ code: 400, message: 'address not allowed' });
});

it('refuses a name without an address', async () => {
  await expect(proxyableHost('gone', outbound)).rejects.toMatchObject({ code: 400, message: 'no such host gone' });
});

it.each([
  ['127.128.3.4', 20_500, 'ca', true],
  ['127.128.3.4', 20_500, undefined, false],
  ['127.129.0.1', 20_500, 'ca', false],
  ['0127.128.0.1', 20_500, 'ca', false],
  ['127.0.0.1', 20_400, 'ca', true],
  ['127.0.0.1', 20_400, undefined, false],
  ['127.0.0.1', 6443, 'ca', false],
  ['127.0.0.2', 20_400, 'ca', false],
])('takes %s:%i, verified by %s, for a hollow kubelet: %s', (host, port, authority, expected) => {
  expect(isHollowKubelet({ host, port }, { authority, loopbackPorts: ['20400'] })).toBe(expected);
});
