import { readdir } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { folderWith } from '../testing/folder-with.ts';
import { claimCheckpoint } from './checkpoint.ts';

/** As the official kubelet 1.34.3 has written it. */
const OFFICIAL = JSON.stringify({
  Data: '{"kind":"DRACheckpoint","apiVersion":"checkpoint.dra.kubelet.k8s.io/v1","ClaimInfoStateList":[{"ClaimUID":"dbd7f32f-b15b-482f-af4f-3810a8383d77","ClaimName":"a","Namespace":"takeover-2","PodUIDs":{"36329aae-8a16-4d7c-b3cd-95882811187f":{}},"DriverState":{"dra.wherry.test":{"Devices":[{"PoolName":"pool","DeviceName":"device","RequestNames":["one"],"CDIDeviceIDs":null}]}}}]}',
  Checksum: 144767263,
});
const device = { poolName: 'pool', deviceName: 'device', requestNames: ['one'], cdiDeviceIds: [] };
const ofOfficial = {
  claim: { namespace: 'takeover-2', name: 'a', uid: 'dbd7f32f-b15b-482f-af4f-3810a8383d77' },
  podUids: ['36329aae-8a16-4d7c-b3cd-95882811187f'],
  devices: new Map([['dra.wherry.test', [device]]]),
};

it("reads the official kubelet's file, and verifies its checksum", async () => {
  expect(await claimCheckpoint(await folderWith({ dra_manager_state: OFFICIAL })).read()).toEqual([ofOfficial]);
  const changed = await folderWith({ dra_manager_state: OFFICIAL.replace('pool', 'loop') });
  await expect(claimCheckpoint(changed).read()).rejects.toThrow('checkpoint is corrupted');
});

it.each([
  [true, ['dra_manager_state']],
  [false, []],
])("a kubelet without claims; it keeps upstream's files: %s", async (isAlwaysWritten, files) => {
  const folder = await folderWith({});
  await claimCheckpoint(folder, isAlwaysWritten).read();
  expect(await readdir(folder)).toEqual(files);
  expect(await claimCheckpoint(folder).read()).toEqual([]);
});
