import { mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '@wherry/api';
import { expect, it, onTestFinished } from 'vitest';
import { PersistentVolumes, type PersistentVolumesOptions } from './persistent-volumes.ts';

const bound: PersistentVolumeClaim = {
  metadata: { name: 'c', uid: 'c', annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
  spec: { volumeName: 'pv' },
  status: { phase: 'Bound' },
};

it('PersistentVolumes expands a volume with its claim, and keeps it for the pod while the claim is being deleted', async () => {
  let claim = bound;
  const persistent: PersistentVolume = { metadata: { name: 'pv' }, spec: { claimRef: { uid: 'c' } } };
  const there = { path: '/v', kind: 'files', readOnly: false, grows: true } as const;
  let looks = 0;
  const options = {
    rootDirectory: '/root',
    objects: { claim: async () => claim, volume: async () => persistent, node: async () => undefined },
    csi: { persistent: async () => there, grow: async () => void looks++, refresh: async () => undefined },
    run: async () => '',
  };
  const volumes = new PersistentVolumes(options as unknown as PersistentVolumesOptions);
  const volume: Volume = { name: 'v', persistentVolumeClaim: { claimName: 'c' } };
  const pod: Pod = { metadata: { uid: 'u' }, spec: { containers: [], volumes: [volume] } };
  await volumes.setUp(pod, volume, 0);
  await volumes.setUp(pod, volume, 0);
  expect(looks).toBe(1);
  claim = { ...claim, metadata: { ...claim.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } };
  expect(await volumes.setUp(pod, volume, 0)).toBe(there);
  expect(looks).toBe(1);
});

it.each([
  ['777', 777],
  ['staff', undefined],
])('a PersistentVolume annotated with gid "%s" gives its pods the group %s', async (gid, group) => {
  const persistent = {
    metadata: { annotations: { 'pv.beta.kubernetes.io/gid': gid } },
    spec: { claimRef: { uid: 'c' } },
  };
  const options = {
    objects: { claim: async () => bound, volume: async () => persistent, node: async () => undefined },
    csi: { persistent: async () => ({ path: '/v', kind: 'files', readOnly: false }) },
  };
  const volume: Volume = { name: 'v', persistentVolumeClaim: { claimName: 'c' } };
  const pod: Pod = { metadata: { uid: 'u' }, spec: { containers: [], volumes: [volume] } };
  expect(
    (await new PersistentVolumes(options as unknown as PersistentVolumesOptions).setUp(pod, volume, 0)).group,
  ).toBe(group);
});

it.runIf(process.platform === 'linux' && process.getuid?.() === 0).each([
  { what: 'gets a local volume whose path is a link', name: 'link', readOnly: false, group: 1234 },
  { what: 'leaves a read-only local volume as it is', name: 'disk', readOnly: true, group: 0 },
])('fsGroup $what', async ({ name, readOnly, group }) => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-local-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'disk'));
  symlinkSync('disk', join(folder, 'link'));
  const persistent: PersistentVolume = {
    metadata: { name: 'pv' },
    spec: { claimRef: { uid: 'c' }, local: { path: join(folder, name) } },
  };
  const options = {
    objects: { claim: async () => bound, volume: async () => persistent, node: async () => undefined },
    rootDirectory: folder,
    csi: { persistent: async () => undefined },
    run: async () => '',
  };
  const volume: Volume = { name: 'v', persistentVolumeClaim: { claimName: 'c', readOnly } };
  const pod: Pod = {
    metadata: { uid: 'u' },
    spec: { containers: [], volumes: [volume], securityContext: { fsGroup: 1234 } },
  };
  await new PersistentVolumes(options as unknown as PersistentVolumesOptions).setUp(pod, volume, 0);
  expect(statSync(join(folder, 'disk')).gid).toBe(group);
});
