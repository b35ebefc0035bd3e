import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Pod } from '@wherry/api';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import type { HostVolume } from './mount/host-volume.ts';
import { DiskVolumes, type DiskVolumesOptions } from './pod-volumes.ts';

it('DiskVolumes leaves no work behind when one of several volumes cannot be made', async () => {
  const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-volumes-'));
  const slow = Promise.withResolvers<HostVolume>();
  const asked = Promise.withResolvers<void>();
  const persistentVolumes = {
    setUp: () => {
      asked.resolve();
      return slow.promise;
    },
  };
  const sources = { allocatable: () => ({ cpuMillis: 0, memoryBytes: 0, ephemeralStorageBytes: 0 }) };
  const options = { rootDirectory, persistentVolumes, sources, clock: new VirtualClock(), logger: silentLogger };
  const volumes = new DiskVolumes(options as unknown as DiskVolumesOptions);
  const mounts = ['bad', 'slow'].map((name) => ({ name, mountPath: `/${name}` }));
  const pod: Pod = {
    metadata: { uid: 'u' },
    spec: {
      containers: [{ name: 'c', volumeMounts: mounts }],
      volumes: [
        { name: 'bad', emptyDir: { medium: 'Stone' } },
        { name: 'slow', csi: { driver: 'd' } },
      ],
    },
  };
  let isSettled = false;
  const made = volumes.setUp(pod, 0).finally(() => {
    isSettled = true;
  });
  made.catch(() => undefined);
  await asked.promise;
  await new Promise((later) => setTimeout(later, 50));
  expect(isSettled).toBe(false);
  slow.resolve({ path: '/v', kind: 'files', readOnly: false });
  await expect(made).rejects.toThrow('MountVolume.SetUp failed for volume "bad" : storage medium "Stone"');
  await rm(rootDirectory, { recursive: true });
});
