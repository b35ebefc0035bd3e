# Each document is a kind with subresources: see `Subject` in suites/subresource-subjects.ts.
kind: Namespace
spec: { finalizers: [kubernetes] }
changes:
  finalize: { finalizers: [example.com/sent] }
status:
  phase: Active
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: Node
spec: { providerID: "cloud://1" }
changes:
  "": { providerID: "cloud://1", unschedulable: true }
status:
  capacity: { cpu: "4" }
  allocatable: { cpu: "3" }
  phase: Running
  conditions:
    - { type: Ready, status: "True", reason: Sent, message: m, lastHeartbeatTime: "2020-01-02T00:00:00Z", lastTransitionTime: "2020-01-02T00:00:00Z" }
  addresses: [{ type: InternalIP, address: 192.0.2.1 }]
  daemonEndpoints: { kubeletEndpoint: { Port: 10250 } }
  nodeInfo:
    { machineID: a, systemUUID: b, bootID: c, kernelVersion: d, osImage: e, containerRuntimeVersion: f, kubeletVersion: g, kubeProxyVersion: h, operatingSystem: linux, architecture: amd64, swap: { capacity: 1 } }
  images: [{ names: [i], sizeBytes: 1 }]
  volumesInUse: [v]
  volumesAttached: [{ name: v, devicePath: /dev/v }]
  config: { error: e }
  runtimeHandlers: [{ name: runc, features: { recursiveReadOnlyMounts: true, userNamespaces: true } }]
  features: { supplementalGroupsPolicy: true }
---
kind: PersistentVolume
spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteMany], nfs: { path: /a, server: b } }
changes:
  "": { mountOptions: [ro] }
status: { phase: Available, message: m, reason: Sent, lastPhaseTransitionTime: "2020-01-02T00:00:00Z" }
---
kind: PersistentVolumeClaim
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
changes:
  "": { volumeName: v }
status:
  phase: Bound
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  conditions:
    - { type: Resizing, status: "True", reason: Sent, message: m, lastProbeTime: "2020-01-02T00:00:00Z", lastTransitionTime: "2020-01-02T00:00:00Z" }
  allocatedResources: { storage: 2Gi }
  allocatedResourceStatuses: { storage: NodeResizePending }
  currentVolumeAttributesClassName: gold
  modifyVolumeStatus: { targetVolumeAttributesClassName: silver, status: Pending }
---
kind: Pod
spec:
  automountServiceAccountToken: false
  resourceClaims: [{ name: gpu, resourceClaimTemplateName: gpu }]
  initContainers: [{ name: s, image: i, restartPolicy: Always, resources: { requests: { cpu: "1" } } }]
  containers: [{ name: c, image: i, resources: { requests: { cpu: "1" } } }]
changes:
  "": { activeDeadlineSeconds: 100 }
  ephemeralcontainers:
    activeDeadlineSeconds: 100
    containers: [{ name: c, image: other, resources: { requests: { cpu: "2" } } }]
    ephemeralContainers: [{ name: e, image: i }]
  resize:
    activeDeadlineSeconds: 100
    initContainers: [{ name: s, image: other, restartPolicy: Always, resources: { requests: { cpu: "2" } } }]
    containers:
      - { name: c, image: other, resources: { requests: { cpu: "2" } } }
    ephemeralContainers: [{ name: e, image: i }]
status:
  observedGeneration: 1
  phase: Running
  conditions:
    - { type: Ready, status: "True", reason: Sent, message: m, observedGeneration: 1, lastProbeTime: "2020-01-02T00:00:00Z", lastTransitionTime: "2020-01-02T00:00:00Z" }
  message: m
  reason: Sent
  nominatedNodeName: n
  hostIP: 192.0.2.1
  hostIPs: [{ ip: 192.0.2.1 }]
  podIP: 192.0.2.2
  podIPs: [{ ip: 192.0.2.2 }]
  startTime: "2020-01-02T00:00:00Z"
  qosClass: Burstable
  resize: InProgress
  resourceClaimStatuses: [{ name: gpu, resourceClaimName: claim }]
  extendedResourceClaimStatus:
    { resourceClaimName: claim, requestMappings: [{ containerName: c, resourceName: cpu, requestName: r }] }
  initContainerStatuses: [{ name: s, image: i, imageID: d, ready: false, restartCount: 0, state: { waiting: { reason: Sent, message: m } } }]
  ephemeralContainerStatuses: [{ name: e, image: i, imageID: d, ready: false, restartCount: 0, state: { waiting: { reason: Sent } } }]
  containerStatuses:
    - name: c
      image: i
      imageID: d
      containerID: "docker://1"
      ready: true
      started: true
      restartCount: 1
      stopSignal: SIGTERM
      state: { running: { startedAt: "2020-01-02T00:00:00Z" } }
      lastState:
        terminated: { exitCode: 1, signal: 9, reason: Error, message: m, containerID: "docker://0", startedAt: "2020-01-02T00:00:00Z", finishedAt: "2020-01-02T00:00:00Z" }
      allocatedResources: { cpu: "1" }
      resources: { requests: { cpu: "1" } }
      volumeMounts: [{ name: v, mountPath: /v, readOnly: true, recursiveReadOnly: Disabled }]
      user: { linux: { uid: 1, gid: 2, supplementalGroups: [3] } }
---
kind: ReplicationController
spec: { replicas: 2, selector: { a: b }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: i }] } } }
changes:
  "": { minReadySeconds: 1 }
status:
  replicas: 2
  fullyLabeledReplicas: 2
  readyReplicas: 1
  availableReplicas: 1
  observedGeneration: 1
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: ResourceQuota
spec: { hard: { count/things.example.com: "1" } }
changes:
  "": { hard: { count/things.example.com: "2" } }
status: { hard: { count/things.example.com: "1" }, used: { count/things.example.com: "1" } }
---
kind: Service
spec: { type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{ port: 80, protocol: TCP }] }
changes:
  "": { publishNotReadyAddresses: true }
status:
  loadBalancer: { ingress: [{ ip: 192.0.2.1, ipMode: Proxy, hostname: a.example.com, ports: [{ port: 80, protocol: TCP, error: Sent }] }] }
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: ServiceAccount
