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

it.each([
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
