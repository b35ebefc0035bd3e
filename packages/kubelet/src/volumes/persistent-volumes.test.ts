import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PersistentVolumeClaim, Pod, Volume } from '@wherry/api';
import { expect, it, onTestFinished } from 'vitest';
import { PersistentVolumes, type PersistentVolumesOptions } from './persistent-volumes.ts';

const bound: PersistentVolumeClaim = {
  metadata: { name: 'c', uid: 'c', annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
  spec: { volumeName: 'pv' },
  status: { phase: 'Bound' },
};

it('a claim that a pod names twice is published writable, and is read-only where the pod says so', async () => {
  const persistent = { metadata: { name: 'pv' }, spec: { claimRef: { uid: 'c' }, csi: {} } };
  const published: boolean[] = [];
  const setUp = (_, { source }) => {
    published.push(source.readOnly);
    return { path: '/v', readOnly: source.readOnly };
  };
  const objects = { claim: async () => bound, volume: async () => persistent, node: async () => undefined };
  const own = new PersistentVolumes({ objects, csi: { setUp } });
  const volumes = [true, false].map((readOnly) => ({
    name: `${readOnly}`,
    persistentVolumeClaim: { claimName: 'c', readOnly },
  }));
  const pod: Pod = { metadata: { uid: 'u' }, spec: { containers: [], volumes } };
  const mounted = await Promise.all(volumes.map((volume) => own.setUp(pod, volume, 0)));
  expect(mounted.map(({ readOnly }) => readOnly)).toEqual([true, false]);
  expect(published).toEqual([false, false]);
});

it.runIf(process.platform === 'linux')(
  'a local ReadWriteOncePod volume has one pod, also after a restart',
  async () => {
    const rootDirectory = mkdtempSync(join(tmpdir(), 'wherry-local-'));
    onTestFinished(() => rmSync(rootDirectory, { recursive: true }));
    const spec = { claimRef: { uid: 'c' }, accessModes: ['ReadWriteOncePod'], local: { path: rootDirectory } };
    const objects = {
      claim: async () => bound,
      volume: async () => ({ metadata: { name: 'pv' }, spec }),
      node: async () => undefined,
    };
    const volume: Volume = { name: 'v', persistentVolumeClaim: { claimName: 'c' } };
    const setUp = (uid: string) =>
      new PersistentVolumes({ rootDirectory, objects, run: async () => '' }).setUp({ metadata: { uid } }, volume, 0);
    await setUp('first');
    await expect(setUp('second')).rejects.toThrow('already in use by another pod');
    await setUp('first');
    rmSync(join(rootDirectory, 'pods/first/volumes'), { recursive: true });
    expect(await setUp('second')).toMatchObject({ path: rootDirectory });
  },
);

it.each([
  ['777', 777],
  ['staff', undefined],
])('a PersistentVolume annotated with gid "%s" gives its pods the group %s', async (gid, group) => {
  const persistent = {
    metadata: { annotations: { 'pv.beta.kubernetes.io/gid': gid } },
    spec: { claimRef: { uid: 'c' }, csi: {} },
  };
  const options = {
    objects: { claim: async () => bound, volume: async () => persistent, node: async () => undefined },
    csi: { setUp: () => ({ path: '/v', kind: 'files', readOnly: false }) },
  };
  const volume: Volume = { name: 'v', persistentVolumeClaim: { claimName: 'c' } };
  const pod: Pod = { metadata: { uid: 'u' }, spec: { containers: [], volumes: [volume] } };
  expect(
    (await new PersistentVolumes(options as unknown as PersistentVolumesOptions).setUp(pod, volume, 0)).group,
  ).toBe(group);
});
