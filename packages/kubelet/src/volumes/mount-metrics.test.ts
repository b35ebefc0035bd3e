import { createMetrics, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { files } from './mount/host-volume.ts';
import { MountMetrics } from './mount-metrics.ts';
import { VolumePending } from './plan/volume-payload.ts';

it('counts wanted and mounted volumes by plugin, and each real mount and unmount', async () => {
  const metrics = createMetrics();
  const mounts = new MountMetrics(metrics, new VirtualClock());
  const shown = async (pattern) =>
    ((await metrics.registry.metrics()).match(pattern) ?? []).map((line) =>
      line.replace(/^\w+{(migrated="false",)?|\w+=|kubernetes.io.|_state_of_world|["}]/g, ''),
    );
  const claim = { name: 'claim', persistentVolumeClaim: {} };
  await expect(mounts.mount('u', claim, () => Promise.reject(new VolumePending('unbound')))).rejects.toThrow('unbound');
  await expect(mounts.mount('u', { name: 's', secret: {} }, () => Promise.reject(new Error('gone')))).rejects.toThrow(
    'gone',
  );
  const local = async (onClaimed) => {
    onClaimed({ local: {} });
    return files('/a');
  };
  await mounts.mount('u', claim, local);
  await mounts.mount('u', claim, local);
  expect(await shown(/^volume_manager.*/gm)).toEqual([
    'local-volume,desired 1',
    'local-volume,actual 1',
    'secret,desired 1',
    'secret,actual 0',
  ]);
  await mounts.unmount('u', async () => undefined);
  expect(await shown(/^volume_manager.*/gm)).toEqual([]);
  expect(await shown(/^storage_operation_duration_seconds_count.*/gm)).toEqual([
    'volume_mount,fail-unknown,secret 1',
    'volume_mount,success,local-volume 1',
    'volume_unmount,success,local-volume 1',
  ]);
});
