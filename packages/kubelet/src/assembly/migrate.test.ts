import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { silentLogger } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { claimCheckpoint } from '../claims/checkpoint.ts';
import { readCheckpoint, writeCheckpoint } from '../devices/checkpoint.ts';
import { folderWith } from '../testing/folder-with.ts';
import { realCsiDisk, stagingPath, targetPath } from '../volumes/csi/csi-disk.ts';
import { migrateFiles } from './migrate.ts';

const device = { poolName: 'pool', deviceName: 'device', requestNames: ['one'], cdiDeviceIds: [] };
const claim = { namespace: 'n', name: 'c', uid: 'c1' };
const officialClaim = {
  claim: { namespace: 'n', name: 'o', uid: 'o1' },
  podUids: ['p'],
  devices: new Map([['d', []]]),
};
const officialDevice = { podUid: 'p', container: 'main', resource: 'a.test/gpu', ids: ['gpu0'], response: 'Cg==' };
const volume = { driverName: 'd', volumeHandle: 'h', attached: true };

/** The files of release 0.5.0, by their paths. */
const formerFiles = (root: string) => ({
  [join(root, 'resource-claims.json')]: JSON.stringify({
    claims: { 'n/c': { claim, drivers: ['d', 'e'], podUids: ['u'], devices: [device] } },
  }),
  [join(root, 'device-plugins/devices.json')]: '{"resources":["a.test/b"],"pods":{"u":{"c":{"a.test/b":["x","y"]}}}}',
  [join(dirname(targetPath(root, 'u', 'pv')), 'vol_data.json')]: JSON.stringify(volume),
  [join(dirname(stagingPath(root, 'd', 'h')), 'vol_data.json')]: JSON.stringify(volume),
});

/** A node on which that release has followed the official kubelet. */
async function formerNode(): Promise<string> {
  const root = await folderWith({});
  for (const [path, text] of Object.entries(formerFiles(root))) {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text);
  }
  await claimCheckpoint(root).write([officialClaim]);
  const devices = { resources: new Set(['a.test/gpu']), assignments: [officialDevice] };
  await writeCheckpoint(join(root, 'device-plugins'), devices);
  return root;
}

async function expectMigrated(root: string): Promise<void> {
  const devices = new Map([
    ['d', [device]],
    ['e', []],
  ]);
  expect(await claimCheckpoint(root).read()).toEqual([officialClaim, { claim, podUids: ['u'], devices }]);
  expect(readCheckpoint(join(root, 'device-plugins'))).toEqual({
    resources: new Set(['a.test/gpu', 'a.test/b']),
    assignments: [officialDevice, { podUid: 'u', container: 'c', resource: 'a.test/b', ids: ['x', 'y'], response: '' }],
  });
  const records = await realCsiDisk(root, undefined, silentLogger).records();
  expect(records.map(({ data }) => data)).toEqual([volume, volume]);
  expect(await readdir(root)).not.toContain('resource-claims.json');
  expect(await readdir(join(root, 'device-plugins'))).toEqual(['kubelet_internal_checkpoint']);
}

it("merges the files of release 0.5.0 into upstream's", async () => {
  const root = await formerNode();
  await migrateFiles(root, silentLogger);
  await expectMigrated(root);
});

// Each write is atomic, so a kill leaves each file either as it was or migrated.
it.each([0, 1, 2, 3])(
  'loses and doubles nothing if it was killed while former file %i was still there',
  async (index) => {
    const root = await formerNode();
    await migrateFiles(root, silentLogger);
    await writeFile(...Object.entries(formerFiles(root))[index]);
    await migrateFiles(root, silentLogger);
    await expectMigrated(root);
  },
);

it.each([
  ['resource-claims.json', 'dra_manager_state', true],
  ['device-plugins/devices.json', 'device-plugins/kubelet_internal_checkpoint', false],
])('keeps %s while %s is damaged', async (former, current, isFatal) => {
  const root = await formerNode();
  await writeFile(join(root, current), '{');
  const warn = vi.fn();
  const migration = migrateFiles(root, { ...silentLogger, warn });
  if (isFatal) {
    await expect(migration).rejects.toThrow(current);
  } else {
    await migration;
  }
  expect(warn).toHaveBeenCalledTimes(isFatal ? 0 : 1);
  expect(await readFile(join(root, former), 'utf8')).toBe(formerFiles(root)[join(root, former)]);
});

it('writes nothing on a new node', async () => {
  const root = await folderWith({});
  await migrateFiles(root, silentLogger);
  expect(await readdir(root)).toEqual([]);
});
