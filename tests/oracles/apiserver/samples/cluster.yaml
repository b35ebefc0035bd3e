apiVersion: v1
kind: Namespace
metadata: { name: oracle-full, labels: { a: b } }
spec: { finalizers: [kubernetes, example.com/guard] }
---
apiVersion: v1
kind: Node
metadata: { name: oracle-full, labels: { disk: ssd } }
spec:
  podCIDR: 10.244.9.0/24
  podCIDRs: [10.244.9.0/24]
  providerID: cloud://1
  unschedulable: true
  taints: [{ key: dedicated, value: web, effect: NoSchedule }, { key: gone, effect: NoExecute, timeAdded: "2026-01-01T00:00:00Z" }]
status:
  capacity: { cpu: "4", memory: 8Gi, pods: "110" }
  allocatable: { cpu: "4", memory: 8Gi, pods: "110" }
  addresses: [{ type: InternalIP, address: 10.0.0.1 }]
  conditions: [{ type: Ready, status: "True", reason: KubeletReady }]
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: oracle-full }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce, ReadOnlyMany]
  volumeMode: Filesystem
  persistentVolumeReclaimPolicy: Retain
  storageClassName: fast
  mountOptions: [ro, soft]
  volumeAttributesClassName: gold
  claimRef: { apiVersion: v1, kind: PersistentVolumeClaim, name: c, namespace: oracle }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: k, operator: In, values: [v] }] }] } }
  csi:
    driver: csi.example.com
    volumeHandle: h
    fsType: ext4
    readOnly: true
    volumeAttributes: { a: b }
    controllerPublishSecretRef: { name: s, namespace: n }
    nodeStageSecretRef: { name: s, namespace: n }
    nodePublishSecretRef: { name: s, namespace: n }
    controllerExpandSecretRef: { name: s, namespace: n }
    nodeExpandSecretRef: { name: s, namespace: n }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: oracle-local }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOncePod]
  local: { path: /mnt/a, fsType: ext4 }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: k, operator: In, values: [v] }] }] } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: oracle-path }
spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteMany], hostPath: { path: /tmp/a, type: Directory } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: oracle-nfs }
spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteMany], nfs: { path: /a, server: b } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: oracle-iscsi }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  iscsi: { targetPortal: "1.2.3.4:3260", iqn: "iqn.2001-04.com.example:a", lun: 1, chapAuthDiscovery: true, secretRef: { name: s, namespace: n } }
