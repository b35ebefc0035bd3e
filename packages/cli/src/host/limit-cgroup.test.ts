// On folders that stand for the two versions of cgroups. tests/lab/limits.test.ts has the kernel's.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { chooseCgroup, hasKilledForMemory, memoryLimitFor, setLimit } from './limit-cgroup.ts';

function tree(files) {
  const root = mkdtempSync(join(tmpdir(), 'wherry-cgroups-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(root, path, '..'), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

test("in version 1 the cgroup lies below the process's own, or below the mount that stands for it", () => {
  const root = tree({ 'memory/ci/job/cgroup.procs': '', 'cpu/cgroup.procs': '' });
  const membership = '4:memory:/ci/job\n2:cpu,cpuacct:/docker/abc\n0::/\n';
  expect(chooseCgroup('memory', 'own', membership, root).folder).toBe(join(root, 'memory/ci/job/own'));
  expect(chooseCgroup('cpu', 'own', membership, root).folder).toBe(join(root, 'cpu/own'));
  expect(() => chooseCgroup('cpu', 'own', '4:memory:/\n', root)).toThrow('has no cpu controller');
});

test('in version 2 one cgroup below the root has both limits', () => {
  const root = tree({ 'cgroup.controllers': 'cpu memory', 'own/cgroup.controllers': '', 'own/memory.swap.max': 'max' });
  const cgroup = chooseCgroup('cpu', 'own', '0::/user.slice/a.scope\n', root);
  expect(cgroup).toEqual({ folder: join(root, 'own'), origin: join(root, 'user.slice/a.scope') });
  setLimit(cgroup, 'cpu', 20);
  setLimit(cgroup, 'memory', 1 << 20);
  const files = ['cpu.max', 'memory.max', 'memory.swap.max'].map((file) =>
    readFileSync(join(root, 'own', file), 'utf8'),
  );
  expect(files).toEqual(['20000 100000', '1048576', '0']);
  writeFileSync(join(root, 'own/memory.events'), 'oom 1\noom_kill 0\n');
  expect(hasKilledForMemory(cgroup)).toBe(false);
  writeFileSync(join(root, 'own/memory.events'), 'oom 1\noom_kill 1\n');
  expect(hasKilledForMemory(cgroup)).toBe(true);
});

test.each([
  ['is not in the cgroup yet', {}, 190],
  ['has allocated some under a CPU limit', { 'memory.stat': `anon ${50 << 20}\nfile 4096\n` }, 240],
  ['has started under a CPU limit', { 'memory.stat': `anon ${211 << 20}\n` }, 400],
])('the 210Mi of a process that %s count once against 400Mi', (_, files, mebibytes) => {
  expect(memoryLimitFor({ folder: tree(files) }, 400 << 20, 210 << 20)).toBe(mebibytes << 20);
});
