import type { ObjectMeta, PersistentVolume, PersistentVolumeClaim } from '@wherry/api';

/** A 1Gi claim without a storage class, as the API server would store it. */
export function claim(
  name: string,
  spec: PersistentVolumeClaim['spec'] = {},
  metadata: ObjectMeta = {},
): PersistentVolumeClaim {
  return {
    metadata: { namespace: 'ns', name, uid: `uid-${name}`, ...metadata },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: '',
      volumeMode: 'Filesystem',
      resources: { requests: { storage: '1Gi' } },
      ...spec,
    },
  };
}

/** An available volume with the Retain policy. */
export function volume(name: string, spec: PersistentVolume['spec'] = {}, metadata: ObjectMeta = {}): PersistentVolume {
  return {
    metadata: { name, ...metadata },
    spec: {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      persistentVolumeReclaimPolicy: 'Retain',
      volumeMode: 'Filesystem',
      ...spec,
    },
    status: { phase: 'Available' },
  };
}
