import { createMetrics, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { AttachmentMetrics } from './attachments.ts';

it.each([
  ['attaching', 'attached', 'volume_attach', 'success'],
  ['attaching', 'uncertain', 'volume_attach', 'fail-unknown'],
  ['detaching', undefined, 'volume_detach', 'success'],
  ['detaching', 'uncertain', 'volume_detach', 'fail-unknown'],
])('times a volume that goes from %s to %s', async (from, to, operation, status) => {
  const [metrics, clock] = [createMetrics(), new VirtualClock()];
  const volumes = (state) => new Map(state && [['kubernetes.io/csi/disks^one', { state }]]);
  const observed = new AttachmentMetrics({ metrics, clock }, () => []);
  observed.follow('node', volumes(), volumes(from));
  await clock.advance(3_000);
  observed.follow('node', volumes(from), volumes(to));
  expect(await metrics.registry.metrics()).toContain(
    `_sum{volume_plugin="kubernetes.io/csi:disks",operation_name="${operation}",status="${status}",migrated="false"} 3\n`,
  );
});
