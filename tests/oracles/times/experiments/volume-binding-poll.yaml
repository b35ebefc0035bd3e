title: How long does the scheduler wait for a pod's new volume?
description: |
  The scheduler looks at a pod's claims once a second, and not at once. A StatefulSet repeats that for each pod.

  wherry lab run volume-binding-poll.yaml --official all --set pods=3,12
parameters: { pods: 3 }
cluster: { hollowNodes: 1 }
steps:
  - apply:
      - { apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: static }, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer }
  - times: 12
    apply:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: { name: disk-$n }
        spec: { storageClassName: static, capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /tmp/disk-$n } }
  - wait: 4s
  - name: created
    apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          replicas: '{{pods}}'
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec: { containers: [{ name: c, image: 'app:1', volumeMounts: [{ name: data, mountPath: /data }] }] }
          volumeClaimTemplates:
            - metadata: { name: data }
              spec: { storageClassName: static, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  - { until: { pods: app=db, ready: '{{pods}}' }, name: ready }
expect:
  - { name: until all pods are ready, from: created, to: ready }
