import { seededRandom, systemClock } from '@wherry/daemon';
import { parseJson } from '@wherry/formats';
import { createMemoryStore } from '@wherry/store/client';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { expiredBackups } from '../audit/backups.ts';
import { NodePorts } from '../registry/allocation/node-ports.ts';
import { startTestServer } from '../testing/test-server.ts';
import { ClientStorage } from './client-storage.ts';

it('a pod with the least int64 as a double is served with its digits, and can be updated', async () => {
  await using api = await startTestServer();
  const path = '/api/v1/namespaces/default/pods/old';
  const metadata = { namespace: 'default', name: 'old', uid: 'u', annotations: { text: '-9223372036854776000' } };
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: -(2 ** 63) }];
  const spec = { containers: [{ name: 'c', image: 'i' }], tolerations };
  const stored = JSON.stringify({ kind: 'Pod', apiVersion: 'v1', metadata, spec });
  await api.storage.create('/registry/pods/default/old', Buffer.from(stored));
  const expected = { metadata, spec: { tolerations: [{ tolerationSeconds: -(2n ** 63n) }] } };
  expect(parseJson((await api.request('GET', path)).text)).toMatchObject(expected);
  const asProtobuf = await api.request('GET', path, { headers: { accept: 'application/vnd.kubernetes.protobuf' } });
  expect(asProtobuf.status).toBe(200);
  const body = { metadata: { labels: { a: 'b' } } };
  const patched = await api.request('PATCH', `${path}/status`, { body, contentType: 'application/merge-patch+json' });
  expect(patched.status).toBe(200);
  expect(parseJson(String((await api.storage.get('/registry/pods/default/old')).value))).toMatchObject(expected);
});

describe('a little-endian record of node ports', () => {
  const KEY = '/registry/ranges/servicenodeports';
  const record = (metadata, bytes) => {
    const data = Buffer.from(bytes).toString('base64');
    return JSON.stringify({ kind: 'RangeAllocation', apiVersion: 'v1', metadata, range: '30000-30023', data });
  };
  /** It has the port 30001. */
  const former = record({ creationTimestamp: null }, [2, 0, 0]);

  async function start() {
    const storage = new ClientStorage(createMemoryStore({ clock: systemClock }), systemClock);
    onTestFinished(() => storage.close());
    await storage.create(KEY, Buffer.from(former));
    const open = () => new NodePorts(storage, seededRandom(1), { from: 30_000, to: 30_023 });
    return { storage, open, stored: async () => String((await storage.get(KEY)).value) };
  }

  it('keeps its ports, also one whose Service is still being created', async () => {
    const { open, stored } = await start();
    expect(await open().repair([30_010])).toEqual(new Set([30_010]));
    expect(await stored()).toBe(record({}, [4, 2]));
  });

  it('is converted by the next server if one is killed before its write', async () => {
    const { storage, open, stored } = await start();
    vi.spyOn(storage, 'update').mockRejectedValueOnce(new Error('killed'));
    await expect(open().repair([30_001])).rejects.toThrow();
    expect(await stored()).toBe(former);
    expect(await open().repair([30_001])).toEqual(new Set());
    expect(await stored()).toBe(record({}, [2]));
  });
});

it('audit logs with the time at the end of their names expire with the others', () => {
  const names = ['audit-2026-03-10T00-00-00.000.log', 'audit.log.2026-03-08T00-00-00.000Z'];
  const older = ['audit-2026-03-06T00-00-00.000.log', 'audit.log.2026-03-04T00-00-00.000Z'];
  const retention = { maxBackups: 2, maxAgeDays: 0 };
  expect(expiredBackups('audit.log', [...names, ...older], retention, Date.parse('2026-03-11'))).toEqual(older);
});
