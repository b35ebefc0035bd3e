import type { ObjectMeta, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass, Stored } from '@wherry/api';
import { pod, STORED } from './cluster-builder.ts';

/** A claim for 1Gi of the class `late`, unbound. */
export function claim(name: string, spec: PersistentVolumeClaim['spec'] = {}, metadata: ObjectMeta = {}) {
  return {
    metadata: { ...STORED, namespace: 'default', name, uid: `uid-${name}`, ...metadata },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'late',
      resources: { requests: { storage: '1Gi' } },
      ...spec,
    },
  } satisfies PersistentVolumeClaim;
}

export function boundClaim(
  name: string,
  volumeName: string,
  accessMode = 'ReadWriteOnce',
): Stored<PersistentVolumeClaim> {
  const annotations = { 'pv.kubernetes.io/bind-completed': 'yes' };
  return claim(name, { volumeName, accessModes: [accessMode] }, { annotations });
}

/** An available volume of 1Gi, on one node if given. */
export function volume(name: string, on?: string, spec: PersistentVolume['spec'] = {}): Stored<PersistentVolume> {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [on ?? ''] }];
  return {
    metadata: { ...STORED, name, uid: `uid-${name}` },
    spec: {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      storageClassName: 'late',
      ...(on !== undefined && { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } }),
      ...spec,
    },
    status: { phase: 'Available' },
  };
}

export function storageClass(name: string, more: Partial<StorageClass> = {}): StorageClass {
  return { metadata: { name }, provisioner: 'p', volumeBindingMode: 'WaitForFirstConsumer', ...more };
}

export function podWith(...claims: readonly string[]): Stored<Pod> {
  const volumes = claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } }));
  return pod('p', { spec: { volumes } });
}
