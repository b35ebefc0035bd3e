// The volumes of a cluster whose folder is copied, restored elsewhere, or moved. The tests run in order.
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';

const flags = ['--bind-address=127.0.0.1', '--runtime', 'hollow', '--disable=metrics-server'];
const clusterOf = (name, port) => new Cluster({ name, nodes: 1, port, flags, environment: { WHERRY_CLUSTER: name } });
const original = clusterOf('with-volumes', 17_846);
const other = clusterOf('other-place', 17_847);
const scope = { namespace: 'default' };

const volumesOf = async (cluster) => (await cluster.withClient((api) => api.list(resources.persistentvolumes))).items;
let directory = '';

beforeAll(async () => {
  await other.up();
  await original.up();
  const metadata = { name: 'data', annotations: { 'volume.kubernetes.io/selected-node': 'node-1' } };
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
  await original.withClient((api) => api.create(resources.persistentvolumeclaims, { metadata, spec }, scope));
  await eventually('the claim is bound', async () => expect((await volumesOf(original))[0].status.phase).toBe('Bound'));
  const [volume] = await volumesOf(original);
  directory = volume.spec.local.path.slice(original.path().length);
  writeFileSync(original.path(directory, 'file'), 'precious');
});
afterAll(async () => {
  for (const cluster of [other, original]) {
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  }
});

async function expectOwnVolume() {
  const [volume, ...others] = await volumesOf(other);
  expect([volume.spec.local.path, volume.status.phase, others]).toEqual([other.path(directory), 'Bound', []]);
}

async function deleteClaim() {
  await other.withClient((api) => api.delete(resources.persistentvolumeclaims, 'data', scope));
  await eventually('the volume is deleted', async () => expect(await volumesOf(other)).toEqual([]));
  expect(existsSync(other.path(directory))).toBe(false);
}

test("a cluster that is restored from another's backup leaves that one's data alone", async () => {
  const backup = join(original.home, 'backup.db');
  await original.wherryOk(['store', 'snapshot', 'save', backup]);
  const { stderr } = await other.wherry(['store', 'snapshot', 'restore', backup, '--restart']);
  expect(stderr).toContain(`cp -a ${original.path(directory)} `);
  await expectOwnVolume();
  await deleteClaim();
  expect(readFileSync(original.path(directory, 'file'), 'utf8')).toBe('precious');
  await other.down();
});

test('a copy uses and deletes its own data', async () => {
  await original.wherryOk(['down']);
  await succeed('cp', ['-a', original.path(), other.path()]);
  await other.wherryOk(['up']);
  await expectOwnVolume();
  await deleteClaim();
  expect(readFileSync(original.path(directory, 'file'), 'utf8')).toBe('precious');
  await other.down();
});

test('a moved cluster gets back a volume that an interrupted start had deleted', async () => {
  await original.wherryOk(['up', '--controller-managers=0', '--disable=local-path']);
  const [volume] = await volumesOf(original);
  await original.withClient(async (api) => {
    await api.delete(resources.persistentvolumes, volume.metadata.name);
    await api.patch(resources.persistentvolumes, volume.metadata.name, { metadata: { finalizers: null } });
  });
  await original.wherryOk(['down']);
  writeFileSync(original.path('former-place.json'), JSON.stringify({ folders: [], volume }));
  renameSync(original.path(), other.path());
  await other.wherryOk(['up', '--controller-managers=1', '--disable=local-path-']);
  await expectOwnVolume();
  expect(readFileSync(other.path(directory, 'file'), 'utf8')).toBe('precious');
  expect(existsSync(other.path('former-place.json'))).toBe(false);
  await deleteClaim();
});
