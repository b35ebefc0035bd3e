title: Claims wait for volumes
description: |
  A claim that was made before its volume is bound at the binder's next resync. Then six claims are deleted one after the other, which waits for nothing.

  wherry lab run volume-binding.yaml --official all --set period=15s,5s
parameters:
  period: 15s
cluster: { kubeControllerManagerArg: ['pvclaimbinder-sync-period={{period}}'] }
steps:
  - times: 2
    apply:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: claim-$n }
        spec: { storageClassName: '', accessModes: [ReadWriteOnce], resources: { requests: { storage: $nGi } } }
  - times: 6
    apply:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: spare-$n }
        spec: { storageClassName: '', accessModes: [ReadWriteOnce], resources: { requests: { storage: 9Gi } } }
  - wait: 3s
  - apply:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: { name: volume-1 }
        spec: { storageClassName: '', accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /data } }
  - { until: { object: persistentvolumeclaims/default/claim-1, contains: { status: { phase: Bound } } }, name: bound-1 }
  - apply:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: { name: volume-2 }
        spec: { storageClassName: '', accessModes: [ReadWriteOnce], capacity: { storage: 2Gi }, hostPath: { path: /data } }
  - { until: { object: persistentvolumeclaims/default/claim-2, contains: { status: { phase: Bound } } }, name: bound-2 }
  - delete: persistentvolumeclaims/default/spare-1
  - { until: { object: persistentvolumeclaims/default/spare-1, exists: false }, name: first-gone }
  - delete: persistentvolumeclaims/default/spare-2
  - { until: { object: persistentvolumeclaims/default/spare-2, exists: false } }
  - delete: persistentvolumeclaims/default/spare-3
  - { until: { object: persistentvolumeclaims/default/spare-3, exists: false } }
  - delete: persistentvolumeclaims/default/spare-4
  - { until: { object: persistentvolumeclaims/default/spare-4, exists: false } }
  - delete: persistentvolumeclaims/default/spare-5
  - { until: { object: persistentvolumeclaims/default/spare-5, exists: false } }
  - delete: persistentvolumeclaims/default/spare-6
  - { until: { object: persistentvolumeclaims/default/spare-6, exists: false }, name: last-gone }
expect:
  - { name: from one binding to the next, from: bound-1, to: bound-2 }
  - { name: five deletions of claims, from: first-gone, to: last-gone }
