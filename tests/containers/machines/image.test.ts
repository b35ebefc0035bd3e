import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../harness/run.ts';
import { docker, TestMachines } from './test-machines.ts';

test('a build that fails says why, and leaves no image, container or folder', async () => {
  const cluster = new TestMachines('machines-image');
  onTestFinished(() => cluster.remove());
  const programs = join(cluster.home, 'programs');
  mkdirSync(programs, { recursive: true });
  copyFileSync('/bin/false', join(programs, 'kubeadm'));
  const { code, stderr } = await cluster.attempt(`up --kubeadm --official-dir ${programs}`);
  expect(code).toBe(1);
  expect(stderr).toContain('installing the kubelet, kubeadm and the control plane');
  expect(stderr).toContain('kubeadm version --output=short" failed with 1');
  expect(existsSync(join(cluster.home, cluster.name))).toBe(false);
  expect(await cluster.onEngine()).toBe('');

  const unnamed = await docker('images', '-q', '--filter=dangling=true', '--filter=label=io.wherry.image=machine');
  for (const image of unnamed.match(/\w+/g) ?? []) {
    const kubeadm = ['--entrypoint=/usr/local/lib/wherry-programs/kubeadm', image, 'version'];
    expect(
      (await run('docker', ['run', '--rm', '--network=none', ...kubeadm])).code,
      `${image} has that kubeadm`,
    ).not.toBe(1);
  }
});
