import { seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, test, vi } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { IdentityLease } from './identity-lease.ts';

const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases';
// What kube-apiserver 1.34.3 creates on a host named `vm`.
const name = 'apiserver-wlv32tlttr4jl3gtroqexyxapa';
const HOUR_MS = 3_600_000;

function serverOn(api, hostname, { seed = 1, now = () => Date.parse('2030-01-01T00:00:00Z') } = {}) {
  const clock = { ...stallFreeClock, now };
  return new IdentityLease(api.server, clock, seededRandom(seed), hostname);
}

const listed = async (api) => (await api.request('GET', leases)).json.items;

test('the Lease has the name, labels and duration of the official one', async () => {
  await using api = await startTestServer();
  await serverOn(api, 'vm').renew();
  expect(await listed(api)).toMatchObject([
    {
      metadata: {
        name,
        labels: { 'apiserver.kubernetes.io/identity': 'kube-apiserver', 'kubernetes.io/hostname': 'vm' },
      },
      spec: { holderIdentity: expect.stringMatching(`^${name}_[-0-9a-f]{36}$`), leaseDurationSeconds: 3600 },
    },
  ]);
});

test('a renewal keeps the Lease, and the next process replaces it', async () => {
  await using api = await startTestServer();
  let nowMs = Date.parse('2030-01-01T00:00:00Z');
  const first = serverOn(api, 'vm', { now: () => nowMs });
  await first.renew();
  const [created] = await listed(api);

  nowMs += 10_000;
  await first.renew();
  const [renewed] = await listed(api);
  expect(renewed.metadata.uid).toBe(created.metadata.uid);
  expect(renewed.spec).toEqual({ ...created.spec, renewTime: '2030-01-01T00:00:10.000000Z' });

  await serverOn(api, 'vm', { seed: 2 }).renew();
  const [replaced] = await listed(api);
  expect(replaced.metadata.uid).not.toBe(created.metadata.uid);
  expect(replaced.spec.holderIdentity).not.toBe(created.spec.holderIdentity);
});

test('a server that stops deletes its Lease', async () => {
  await using api = await startTestServer();
  const server = serverOn(api, 'vm');
  await server.renew();
  await server.run(AbortSignal.abort());
  expect(await listed(api)).toEqual([]);
});

test("only an API server's Lease that has expired is collected", async () => {
  await using api = await startTestServer();
  const at = (ms) => ({ now: () => Date.parse('2030-01-01T00:00:00Z') + ms });
  await api.request('POST', leases, { body: { metadata: { name: 'kube-scheduler' }, spec: {} } });
  await serverOn(api, 'gone', at(0)).renew();
  await serverOn(api, 'vm', at(2_000)).renew();
  await api.server.registry.objects.fresh();

  await serverOn(api, 'other', at(HOUR_MS + 1_000)).collect(AbortSignal.abort());

  expect((await listed(api)).map(({ metadata }) => metadata.name)).toEqual([name, 'kube-scheduler']);
});

test('refused renewals are logged as kube-apiserver logs them with a full store', async () => {
  const lines = [];
  const stop = new AbortController();
  const log = (_, message) => {
    lines.push(message);
    if (message === 'Will retry updating lease') {
      stop.abort();
    }
  };
  await using api = await startTestServer({ logger: { ...silentLogger, warn: log, info: log } });
  const server = serverOn(api, 'vm');
  vi.spyOn(server, 'renew').mockRejectedValue(new Error('database space exceeded'));
  await server.run(stop.signal);
  const round = Array(5).fill('Failed to update lease');
  const fallback = 'failed to update lease using latest lease, fallback to ensure lease';
  expect(lines.filter((line) => / lease/.test(line))).toEqual([
    ...round,
    fallback,
    ...round,
    'Will retry updating lease',
    'Cleaning up lease on exit',
  ]);
});
