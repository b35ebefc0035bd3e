import type { EndpointSlice } from '@wherry/api';
import { silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, test, vi } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { EndpointReconciler } from './endpoint-reconciler.ts';

const target = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes';

test('the API servers’ EndpointSlice has the IP family of their addresses, also after it changes', async () => {
  await using api = await startTestServer();
  const own = (address: string) => new EndpointReconciler(api.server, stallFreeClock, address, 6443);
  const told = async () => {
    const { addressType, endpoints } = (await api.request('GET', target)).json as unknown as EndpointSlice;
    return [addressType, ...endpoints.flatMap(({ addresses }) => addresses)];
  };
  const first = own('192.0.2.1');
  const second = own('2001:db8::1');
  await first.publish();
  expect(await told()).toEqual(['IPv4', '192.0.2.1']);
  await second.publish();
  expect(await told()).toEqual(['IPv4', '192.0.2.1']);
  await first.withdraw();
  expect(await told()).toEqual(['IPv6', '2001:db8::1']);
});

test('the endpoints are reset only when the servers change, and that is logged', async () => {
  const info = vi.fn();
  await using api = await startTestServer({ logger: { ...silentLogger, info } });
  const publish = (address) => new EndpointReconciler(api.server, stallFreeClock, address, 6443).publish();
  await publish('192.0.2.1');
  info.mockClear();
  for (const address of ['192.0.2.1', '192.0.2.2', '192.0.2.1']) {
    await publish(address);
  }
  expect(info.mock.calls).toEqual([
    [{ addresses: ['192.0.2.1', '192.0.2.2'] }, expect.stringContaining('Resetting endpoints for master service')],
  ]);
});

test('a server that was killed leaves the endpoints when it starts again, unless it is the last', async () => {
  const warn = vi.fn();
  await using api = await startTestServer({ logger: { ...silentLogger, warn } });
  const own = (address) => new EndpointReconciler(api.server, stallFreeClock, address, 6443);
  const told = async () => (await api.request('GET', target)).json.endpoints.flatMap(({ addresses }) => addresses);
  await own('192.0.2.1').publish();
  await own('192.0.2.2').publish();
  await own('192.0.2.1').removeStaleAddress();
  expect(await told()).toEqual(['192.0.2.2']);
  await own('192.0.2.2').removeStaleAddress();
  expect(await told()).toEqual(['192.0.2.2']);
  expect(warn.mock.calls.map(([, message]) => message.replace(/[,:].*/, ''))).toEqual([
    'Found stale data',
    'Error removing old endpoints from kubernetes service',
  ]);
});
