apiVersion: v1
kind: ConfigMap
metadata: { name: full, labels: { a: b }, ownerReferences: [{ apiVersion: v1, kind: Pod, name: p, uid: u-1, controller: true, blockOwnerDeletion: true }] }
data: { key: value, file.txt: "line\n" }
binaryData: { bytes: AAEC }
immutable: false
---
apiVersion: v1
kind: Secret
metadata: { name: full }
type: Opaque
immutable: true
data: { a: YQ== }
stringData: { b: text }
---
apiVersion: v1
kind: Secret
metadata: { name: tls }
type: kubernetes.io/tls
data: { tls.crt: YQ==, tls.key: YQ== }
---
apiVersion: v1
kind: Secret
metadata: { name: docker }
type: kubernetes.io/dockerconfigjson
data: { .dockerconfigjson: e30= }
---
apiVersion: v1
kind: Secret
metadata: { name: dockercfg }
type: kubernetes.io/dockercfg
data: { .dockercfg: e30= }
---
apiVersion: v1
kind: Secret
metadata: { name: basic }
type: kubernetes.io/basic-auth
data: { username: YQ==, password: YQ== }
---
apiVersion: v1
kind: Secret
metadata: { name: ssh }
type: kubernetes.io/ssh-auth
data: { ssh-privatekey: YQ== }
---
apiVersion: v1
kind: Secret
metadata: { name: sa-token, annotations: { kubernetes.io/service-account.name: default } }
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: Service
# Fixed ports and addresses are in the static bands, where no other Service gets them by chance.
metadata: { name: full, labels: { app: web } }
spec:
  type: LoadBalancer
  selector: { app: web }
  ports:
    - { name: http, port: 80, targetPort: web, protocol: TCP, nodePort: 30080, appProtocol: http }
    - { name: dns, port: 53, targetPort: 5353, protocol: TCP }
  sessionAffinity: ClientIP
  sessionAffinityConfig: { clientIP: { timeoutSeconds: 100 } }
  externalTrafficPolicy: Local
  internalTrafficPolicy: Cluster
  healthCheckNodePort: 30083
  loadBalancerIP: 10.1.1.1
  loadBalancerSourceRanges: [10.0.0.0/8]
  loadBalancerClass: example.com/lb
  allocateLoadBalancerNodePorts: true
  externalIPs: [80.11.12.10]
  publishNotReadyAddresses: true
  ipFamilyPolicy: SingleStack
  ipFamilies: [IPv4]
  trafficDistribution: PreferSameZone
---
apiVersion: v1
kind: Service
metadata: { name: least }
spec: { ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: headless }
spec: { clusterIP: None, selector: { a: b }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: external }
spec: { type: ExternalName, externalName: example.com }
---
apiVersion: v1
kind: Service
metadata: { name: node-port }
spec: { type: NodePort, clusterIP: 10.96.0.77, ports: [{ port: 80, nodePort: 30082 }] }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: full, annotations: { kubernetes.io/enforce-mountable-secrets: "true" } }
secrets: [{ name: s }]
imagePullSecrets: [{ name: p }]
automountServiceAccountToken: false
---
apiVersion: v1
kind: Endpoints
# Not the name of a Service: the official server itself ends both together, Wherry's controllers do.
metadata: { name: no-service }
subsets:
  - addresses: [{ ip: 10.1.2.3, hostname: a, nodeName: n, targetRef: { kind: Pod, name: p, namespace: oracle } }]
    notReadyAddresses: [{ ip: 10.1.2.4 }]
    ports: [{ name: http, port: 80, protocol: TCP, appProtocol: http }]
---
apiVersion: v1
kind: LimitRange
metadata: { name: full }
spec:
  limits:
    - type: Container
      max: { cpu: "2" }
      min: { cpu: 100m }
      default: { cpu: "1" }
      defaultRequest: { cpu: 500m }
      maxLimitRequestRatio: { cpu: "10" }
    - { type: Pod, max: { memory: 100Gi } }
    - { type: PersistentVolumeClaim, max: { storage: 10Ti }, min: { storage: 1Mi } }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: full }
spec:
  hard: { cpu: "1000", limits.memory: 100Gi, pods: "1000" }
  scopes: [NotTerminating]
  scopeSelector: { matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [high] }] }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: full }
spec:
  accessModes: [ReadWriteOnce]
  volumeMode: Filesystem
  resources: { requests: { storage: 1Gi }, limits: { storage: 2Gi } }
  storageClassName: fast
  volumeName: v
  selector: { matchLabels: { a: b }, matchExpressions: [{ key: k, operator: Exists }] }
  dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s }
  volumeAttributesClassName: gold
---
apiVersion: v1
kind: PodTemplate
metadata: { name: full }
template:
  metadata: { labels: { a: b } }
  spec: { containers: [{ name: c, image: i }], priorityClassName: system-node-critical }
---
apiVersion: v1
kind: ReplicationController
metadata: { name: full }
spec:
  replicas: 2
  minReadySeconds: 3
  selector: { a: b }
  template:
    metadata: { labels: { a: b } }
    spec: { containers: [{ name: c, image: i }] }
---
apiVersion: v1
kind: Event
metadata: { name: full }
involvedObject: { apiVersion: v1, kind: Pod, name: p, namespace: oracle, uid: u, fieldPath: "spec.containers{c}", resourceVersion: "1" }
reason: Started
message: It runs
source: { component: kubelet, host: node-1 }
firstTimestamp: "2026-01-01T00:00:00Z"
lastTimestamp: "2026-01-01T00:00:01Z"
count: 2
type: Normal
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: { name: new }
eventTime: "2026-01-01T00:00:00.123456Z"
series: { count: 2, lastObservedTime: "2026-01-01T00:00:00.123456Z" }
reportingController: example.com/controller
reportingInstance: controller-1
action: Binding
reason: Scheduled
regarding: { kind: Pod, name: p, namespace: oracle }
related: { kind: Node, name: n }
note: text
type: Warning
---
apiVersion: v1
kind: Binding
metadata: { name: full }
target: { apiVersion: v1, kind: Node, name: n }
