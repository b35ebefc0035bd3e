// What the kubelet can be told to demand of its host before it starts, and the sysctls that it sets otherwise.
// Upstream: pkg/kubelet/cm/container_manager_linux.go, NewContainerManager and setupKernelTunables.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '@wherry/formats';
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
  if (devices.length === 0) {
    return;
  }
  throw new Error(
    'failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false',
  );
}

/** @throws Error with upstream's message */
export async function requireCgroupV2(mount = '/sys/fs/cgroup'): Promise<void> {
  if ((await readFile(join(mount, 'cgroup.controllers')).catch(unlessMissing)) !== undefined) {
    return;
  }
  throw new Error('failCgroupV1 (--fail-cgroupv1): kubelet is configured to not run on a host using cgroup v1');
}

/** @throws Error with upstream's message */
export async function requireKernelTunables(proc = '/proc'): Promise<void> {
  const problems = (await differingTunables(proc)).map(
    ({ name, expected, actual }) =>
      `invalid kernel flag: ${name}, expected value: ${expected}, actual value: ${actual}`,
  );
  if (problems.length > 0) {
    throw new Error(`Failed to start ContainerManager: ${problems.join(', ')}`);
  }
}

/**
 * Changes the whole host until its next boot: among other things, it reboots after a kernel oops.
 * @throws Error if one cannot be set
 */
export async function setKernelTunables(proc = '/proc'): Promise<void> {
  for (const { name, expected } of await differingTunables(proc)) {
    await writeFile(join(proc, 'sys', name), String(expected)).catch((error: unknown) => {
      throw new Error(`Failed to start ContainerManager: ${messageOf(error)}`, { cause: error });
    });
  }
}

async function differingTunables(proc: string): Promise<readonly { name: string; expected: number; actual: number }[]> {
  const differing = [];
  for (const [name, expected] of Object.entries(kernelTunables)) {
    const actual = Number(await readFile(join(proc, 'sys', name), 'utf8'));
    if (actual !== expected) {
      differing.push({ name, expected, actual });
    }
  }
  return differing;
}
