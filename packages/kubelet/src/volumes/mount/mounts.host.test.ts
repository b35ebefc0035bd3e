import { mkdir, mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runCommand } from '../../host/commands.ts';
import { mountsBelow, mountTmpfs, unmount, unmountBelow } from './mounts.ts';

it('a mount is gone for the kubelet once another disk is mounted above it', async () => {
  const root = await realpath(await mkdtemp(join(tmpdir(), 'wherry-mounts-')));
  const pod = join(root, 'pod');
  const token = join(pod, 'token');
  onTestFinished(async () => {
    await unmountBelow(runCommand, root);
    // The first mount can be reached again.
    await unmountBelow(runCommand, root);
    await rm(root, { recursive: true });
  });
  await mkdir(token, { recursive: true });
  await mountTmpfs(runCommand, token, undefined);
  await mountTmpfs(runCommand, root, undefined);
  await mkdir(token, { recursive: true });

  expect(await mountsBelow(pod)).toEqual([]);
  await expect(unmount(runCommand, token)).resolves.toBeUndefined();
  await mountTmpfs(runCommand, token, undefined);
  expect(await mountsBelow(pod)).toEqual([token]);
});
