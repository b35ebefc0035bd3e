import { expect, it } from 'vitest';
import { folderWith } from '../testing/folder-with.ts';
import { readCheckpoint } from './checkpoint.ts';

/** As the official kubelet 1.34.3 has written it. */
const OFFICIAL =
  '{"Data":{"PodDeviceEntries":[{"PodUID":"36329aae-8a16-4d7c-b3cd-95882811187f","ContainerName":"main","ResourceName":"wherry.test/gpu","DeviceIDs":{"-1":["gpu0"]},"AllocResp":"CgwKBEdQVVMSBGdwdTAKDAoETU9ERRIEZmFzdBIiCggvbGliL2dwdRIUL3Zhci9saWIva3ViZWxldC9ncHUYARoaCgkvZGV2L2dwdTASCS9kZXYvbnVsbBoCcnc="}],"RegisteredDevices":{"wherry.test/gpu":["gpu0","gpu1"]}},"Checksum":3869235045}';
const ofOfficial = { podUid: '36329aae-8a16-4d7c-b3cd-95882811187f', container: 'main', ids: ['gpu0'] };

it("reads the official kubelet's file, and verifies its checksum", async () => {
  const { resources, assignments } = readCheckpoint(await folderWith({ kubelet_internal_checkpoint: OFFICIAL }));
  expect([...resources]).toEqual(['wherry.test/gpu']);
  expect(assignments).toMatchObject([ofOfficial]);
  const changed = await folderWith({ kubelet_internal_checkpoint: OFFICIAL.replace('main', 'side') });
  expect(() => readCheckpoint(changed)).toThrow('checkpoint is corrupted');
});
