apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: oracle-full }
provisioner: example.com/p
parameters: { a: b }
reclaimPolicy: Retain
mountOptions: [ro]
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
allowedTopologies: [{ matchLabelExpressions: [{ key: zone, values: [a, b] }] }]
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: { name: oracle-full }
spec:
  attachRequired: true
  podInfoOnMount: true
  storageCapacity: true
  fsGroupPolicy: File
  volumeLifecycleModes: [Persistent, Ephemeral]
  tokenRequests: [{ audience: a, expirationSeconds: 3600 }]
  requiresRepublish: true
  seLinuxMount: true
  nodeAllocatableUpdatePeriodSeconds: 60
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: { name: oracle-full }
spec: { drivers: [{ name: csi.example.com, nodeID: n, topologyKeys: [zone], allocatable: { count: 5 } }] }
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: { name: full }
storageClassName: fast
capacity: 1Gi
maximumVolumeSize: 100Mi
nodeTopology: { matchLabels: { a: b } }
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: { name: oracle-full }
spec: { attacher: csi.example.com, nodeName: n, source: { persistentVolumeName: v } }
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: { name: oracle-full, finalizers: [kubernetes.io/vac-protection] }
driverName: csi.example.com
parameters: { a: b }
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: oracle-full }
value: 1000
globalDefault: false
description: text
preemptionPolicy: Never
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: oracle-full }
handler: runsc
overhead: { podFixed: { cpu: 100m } }
scheduling: { nodeSelector: { a: b }, tolerations: [{ key: k, operator: Exists, effect: NoSchedule }] }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: oracle-full }
spec:
  priorityLevelConfiguration: { name: workload-low }
  matchingPrecedence: 1000
  distinguisherMethod: { type: ByUser }
  rules:
    - subjects:
        - { kind: Group, group: { name: dev } }
        - { kind: User, user: { name: alice } }
        - { kind: ServiceAccount, serviceAccount: { name: default, namespace: oracle } }
      resourceRules: [{ apiGroups: ["*"], namespaces: ["*"], resources: [pods], verbs: [get], clusterScope: true }]
      nonResourceRules: [{ nonResourceURLs: [/metrics], verbs: [get] }]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: oracle-full }
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 10
    lendablePercent: 50
    borrowingLimitPercent: 100
    limitResponse: { type: Queue, queuing: { queues: 64, handSize: 6, queueLengthLimit: 50 } }
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: oracle-full }
spec:
  selectors: [{ cel: { expression: device.driver == "gpu.example.com" } }]
  config: [{ opaque: { driver: gpu.example.com, parameters: { a: 1 } } }]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: { name: full }
spec:
  devices:
    requests:
      - { name: one, exactly: { deviceClassName: gpu, allocationMode: ExactCount, count: 2, selectors: [{ cel: { expression: "true" } }] } }
      - { name: two, firstAvailable: [{ name: a, deviceClassName: gpu }, { name: b, deviceClassName: cpu, allocationMode: All }] }
    constraints: [{ requests: [one], matchAttribute: example.com/numa }]
    config: [{ requests: [one], opaque: { driver: gpu.example.com, parameters: { a: 1 } } }]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: { name: full }
spec: { metadata: { labels: { a: b } }, spec: { devices: { requests: [{ name: one, exactly: { deviceClassName: gpu } }] } } }
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: { name: oracle-full }
spec:
  driver: gpu.example.com
  pool: { name: p, generation: 1, resourceSliceCount: 1 }
  nodeName: n
  devices:
    - name: gpu-0
      attributes: { model: { string: a }, cores: { int: 4 }, ok: { bool: true }, driver: { version: 1.2.3 } }
      capacity: { memory: { value: 1Gi } }
