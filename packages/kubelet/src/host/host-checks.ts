// What the kubelet can be told to demand of its host before it starts.
// Upstream: pkg/kubelet/cm/container_manager_linux.go, NewContainerManager and setupKernelTunables.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { unlessMissing } from './errors.ts';

const kernelTunables = {
  'vm/overcommit_memory': 1,
  'vm/panic_on_oom': 0,
  'kernel/panic': 10,
  'kernel/panic_on_oops': 1,
  'kernel/keys/root_maxkeys': 1_000_000,
  'kernel/keys/root_maxbytes': 25_000_000,
};

/** @throws Error with upstream's message */
export async function requireNoSwap(proc = '/proc'): Promise<void> {
  const table = (await readFile(join(proc, 'swaps'), 'utf8').catch(unlessMissing)) ?? '';
  const [_heading, ...devices] = table.trim().split('\n');
  if (devices.length === 0) return;
  throw new Error(
    'failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false',
  );
}

/** @throws Error with upstream's message */
export async function requireCgroupV2(mount = '/sys/fs/cgroup'): Promise<void> {
  if ((await readFile(join(mount, 'cgroup.controllers')).catch(unlessMissing)) !== undefined) return;
  throw new Error('failCgroupV1 (--fail-cgroupv1): kubelet is configured to not run on a host using cgroup v1');
}

/** @throws Error with upstream's message */
export async function requireKernelTunables(proc = '/proc'): Promise<void> {
  const problems: string[] = [];
  for (const [name, expected] of Object.entries(kernelTunables)) {
    const actual = Number(await readFile(join(proc, 'sys', name), 'utf8'));
    if (actual !== expected)
      problems.push(`invalid kernel flag: ${name}, expected value: ${expected}, actual value: ${actual}`);
  }
  if (problems.length > 0) throw new Error(`Failed to start ContainerManager: ${problems.join(', ')}`);
}
