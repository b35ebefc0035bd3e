import type { ObjectMeta, PersistentVolume, PersistentVolumeClaim, Stored } from '@wherry/api';
import { asStored } from './stored.ts';

/** A 1Gi claim without a storage class, as the API server would store it. */
export function claim(
  name: string,
  spec: PersistentVolumeClaim['spec'] = {},
  metadata: ObjectMeta = {},
): Stored<PersistentVolumeClaim> {
  return asStored<PersistentVolumeClaim>({
    metadata: { namespace: 'ns', name, uid: `uid-${name}`, ...metadata },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: '',
      volumeMode: 'Filesystem',
      resources: { requests: { storage: '1Gi' } },
      ...spec,
    },
  });
}

/** An available volume with the Retain policy. */
export function volume(
  name: string,
  spec: PersistentVolume['spec'] = {},
  metadata: ObjectMeta = {},
): Stored<PersistentVolume> {
  return asStored<PersistentVolume>({
    metadata: { name, ...metadata },
    spec: {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      persistentVolumeReclaimPolicy: 'Retain',
      volumeMode: 'Filesystem',
      ...spec,
    },
    status: { phase: 'Available' },
  });
}
