import { createMetrics, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { expect, it } from 'vitest';
import { certificateMetrics } from './certificates/certificate-metrics.ts';
import { cgroupTimer } from './cgroups/cgroup-timer.ts';
import { meteredRuntime } from './runtime/metered-runtime.ts';
import { files } from './volumes/mount/host-volume.ts';
import { MountMetrics } from './volumes/mount-metrics.ts';

it('has the seconds of operations on the runtime, on cgroups and on volumes', async () => {
  const metrics = createMetrics();
  const clock = new VirtualClock();
  const mount = () => clock.sleep(750).then(() => files('/a'));
  await Promise.all([
    meteredRuntime({ pullImage: () => clock.sleep(250) }, metrics, clock).pullImage(),
    cgroupTimer(metrics, clock)('create', () => clock.sleep(500)),
    new MountMetrics(metrics, clock).mount('u', { name: 's', secret: {} }, mount),
    clock.advance(1_000),
  ]);
  const ofMount = 'migrated=false,operation_name=volume_mount,status=success,volume_plugin=kubernetes.io/secret';
  expect(await scrape(metrics)).toMatchObject({
    'kubelet_runtime_operations_duration_seconds_sum{operation_type=pull_image}': 0.25,
    'kubelet_cgroup_manager_duration_seconds_sum{operation_type=create}': 0.5,
    [`storage_operation_duration_seconds_sum{${ofMount}}`]: 0.75,
  });
});

it('has the seconds until its serving certificate expires, which become negative', async () => {
  const metrics = createMetrics();
  const clock = new VirtualClock();
  const serving = certificateMetrics('server', metrics, clock);
  serving.use({ info: { notAfterMs: clock.now() + 60_000 } });
  serving.renewalFailed();
  await clock.advance(90_000);
  expect(await scrape(metrics)).toEqual({
    kubelet_certificate_manager_server_ttl_seconds: -30,
    kubelet_server_expiration_renew_errors: 1,
  });
});
