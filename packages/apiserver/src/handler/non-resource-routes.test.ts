import { expect, test } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

test('/index.html lists the paths as / does', async () => {
  await using api = await startTestServer();
  expect((await api.request('GET', '/index.html')).json).toEqual((await api.request('GET', '/')).json);
  expect((await api.request('GET', '/index.html/more')).status).toBe(404);
});

const outer = { clientCIDR: '0.0.0.0/0', serverAddress: '127.0.0.1:6443' };

test.each([
  ['10.96.0.0/12', '10.100.0.7, 192.0.2.1', [outer, { clientCIDR: '10.96.0.0/12', serverAddress: '10.96.0.1:443' }]],
  ['10.96.0.0/12', '192.0.2.1, 10.100.0.7', [outer]],
  ['fd00::/108', 'fd00::7', [outer, { clientCIDR: 'fd00::/108', serverAddress: '[fd00::1]:443' }]],
])('with the Services in %s, /api tells the client %s the addresses %j', async (serviceRange, client, addresses) => {
  await using api = await startTestServer({ serviceRange });
  const { json } = await api.request('GET', '/api', { headers: { 'x-forwarded-for': client } });
  expect(json).toMatchObject({ serverAddressByClientCIDRs: addresses });
});
