import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NFSVolumeSource } from '@wherry/api';
import { expect, it } from 'vitest';
import { nfsVolume } from './nfs-volume.ts';

it.runIf(process.platform === 'linux').each<readonly [NFSVolumeSource, readonly string[], string]>([
  [{ server: 'nas', path: '/data' }, [], '-t nfs nas:/data'],
  [{ server: 'fd00::1', path: '/', readOnly: true }, ['nfsvers=4.1'], '-t nfs -o nfsvers=4.1,ro [fd00::1]:/'],
])('mounts %o with %o', async (source, options, expected) => {
  const root = await mkdtemp(join(tmpdir(), 'wherry-nfs-'));
  const target = join(root, 'v');
  const asked: string[] = [];
  const run = async (program: string, args: readonly string[]) => {
    asked.push(`${program} ${args.join(' ')}`);
    return '';
  };
  try {
    const volume = await nfsVolume(run, source, options, target);
    expect(asked).toEqual([`mount ${expected} ${target}`]);
    expect(volume).toEqual({ path: target, kind: 'files', readOnly: source.readOnly === true });
  } finally {
    await rm(root, { recursive: true });
  }
});
