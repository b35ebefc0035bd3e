import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { requireCgroupV2, requireKernelTunables, requireNoSwap, setKernelTunables } from './host-checks.ts';

function proc(files) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-proc-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `${text}\n`);
  }
  return folder;
}

it('refuses a host only while it has swap', async () => {
  await requireNoSwap(proc({}));
  await requireNoSwap(proc({ swaps: 'Filename Type' }));
  await expect(requireNoSwap(proc({ swaps: 'Filename Type\n/swap file' }))).rejects.toThrow('running with swap on');
});

it('refuses a host only if it has cgroup v1', async () => {
  await requireCgroupV2(proc({ 'cgroup.controllers': 'cpu memory' }));
  await expect(requireCgroupV2(proc({ 'cpu/tasks': '' }))).rejects.toThrow('not run on a host using cgroup v1');
});

it('names a sysctl that differs, until that is set', async () => {
  const right = {
    'sys/vm/overcommit_memory': 1,
    'sys/vm/panic_on_oom': 0,
    'sys/kernel/panic': 10,
    'sys/kernel/panic_on_oops': 1,
    'sys/kernel/keys/root_maxkeys': 1_000_000,
    'sys/kernel/keys/root_maxbytes': 25_000_000,
  };
  await requireKernelTunables(proc(right));
  const fresh = proc({ ...right, 'sys/kernel/panic': 0 });
  await expect(requireKernelTunables(fresh)).rejects.toThrow(
    'invalid kernel flag: kernel/panic, expected value: 10, actual value: 0',
  );
  await setKernelTunables(fresh);
  await requireKernelTunables(fresh);
});
