import type { EndpointSlice } from '@wherry/api';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, test } from 'vitest';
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
