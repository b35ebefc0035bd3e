# What the samples of the API server's oracle lack for `describe`: statuses, related objects and rarer fields.
apiVersion: v1
kind: Node
metadata: {name: big, labels: {node-role.kubernetes.io/worker: "", kubernetes.io/role: edge}}
spec: {taints: [{key: b, effect: NoSchedule}, {key: a, value: x, effect: PreferNoSchedule}, {key: c, effect: NoExecute}]}
status:
  allocatable: {cpu: "4", memory: 8Gi, ephemeral-storage: 10Gi, hugepages-2Mi: 8Mi, example.com/gpu: "2", pods: "10"}
  conditions: [{type: Ready, status: "False", reason: Down, message: it is down, lastHeartbeatTime: "2020-01-01T00:00:00Z"}]
  nodeInfo: {kernelVersion: "6.1", kubeletVersion: v1.34.3}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: big, namespace: kube-node-lease}, spec: {holderIdentity: big, renewTime: "2020-01-01T00:00:00.000000Z"}}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: heavy}, handler: heavy, overhead: {podFixed: {cpu: 100m, memory: 10Mi}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: running
  labels: {a: b}
  annotations:
    lines: "one\ntwo\n"
    long: "0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789"
spec:
  nodeName: big
  runtimeClassName: heavy
  topologySpreadConstraints:
  - {maxSkew: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchExpressions: [{key: a, operator: NotIn, values: [c, b]}]}}
  - {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}
  initContainers: [{name: init, image: i, resources: {requests: {memory: 1Gi}}}]
  containers:
  - name: main
    image: i
    resources: {requests: {cpu: 250m}, limits: {cpu: "1", example.com/gpu: "1", hugepages-2Mi: 2Mi}}
    securityContext: {seccompProfile: {type: Localhost, localhostProfile: a.json}}
    livenessProbe: {httpGet: {host: "::1", port: 80, path: "ready?full=1&a b"}}
    readinessProbe: {grpc: {port: 81}}
    volumeDevices: [{name: data, devicePath: /dev/b}]
    env:
    - {name: LINES, value: "one\ntwo"}
    - {name: EMPTY}
    - {name: LABEL, valueFrom: {fieldRef: {fieldPath: "metadata.labels['a']"}}}
    - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: SPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
    - {name: UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
    - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
    - {name: DISK, valueFrom: {resourceFieldRef: {resource: limits.ephemeral-storage}}}
    - {name: CPU, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: bound}}
  - {name: csi, csi: {driver: a.example.com, volumeAttributes: {b: "2", a: "1"}}}
  - {name: plain, csi: {driver: a.example.com}}
  - {name: ceph, cephfs: {monitors: [a, b], secretRef: {name: s}}}
  - name: ephemeral
    ephemeral:
      volumeClaimTemplate:
        metadata: {labels: {a: b, c: d}, annotations: {e: f, g: h}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: bound}}
status:
  phase: Running
  reason: Odd
  message: something is odd
  hostIP: 10.0.0.1
  podIPs: [{ip: 10.1.0.1}]
  startTime: "2020-01-01T00:00:00Z"
  conditions: [{type: Ready, status: "False"}]
  initContainerStatuses:
  - {name: init, image: i, imageID: x, ready: true, restartCount: 0, state: {terminated: {exitCode: 0, reason: Completed}}}
  containerStatuses:
  - name: main
    image: i
    imageID: x
    containerID: docker://1
    ready: false
    restartCount: 3
    resources: {requests: {cpu: 500m}}
    state: {waiting: {reason: CrashLoopBackOff, message: wait}}
    lastState: {terminated: {exitCode: 137, signal: 9, reason: OOMKilled, message: out, startedAt: "2020-01-01T00:00:00Z", finishedAt: "2020-01-01T00:00:09Z"}}
---
{apiVersion: v1, kind: Pod, metadata: {name: mirror, annotations: {kubernetes.io/config.mirror: hash}}, spec: {nodeName: big, containers: [{name: c, image: i}]}}
---
{apiVersion: v1, kind: Event, metadata: {name: mirror}, type: Normal, reason: Pulled, message: " pulled\n", source: {component: kubelet}, firstTimestamp: "2020-01-01T00:00:00Z", lastTimestamp: "2020-06-01T00:00:00Z", count: 4, involvedObject: {kind: Pod, namespace: work, name: mirror, uid: hash, fieldPath: "spec.containers{c}"}}
---
{apiVersion: events.k8s.io/v1, kind: Event, metadata: {name: series}, type: Warning, reason: Failed, action: Run, note: again, reportingController: example.com/c, reportingInstance: c, eventTime: "2020-01-01T00:00:00.000000Z", series: {count: 7, lastObservedTime: "2020-09-01T00:00:00.000000Z"}, regarding: {kind: Pod, namespace: work, name: mirror, uid: hash}}
---
{apiVersion: v1, kind: Event, metadata: {name: node, namespace: default}, type: Normal, reason: Starting, message: no time, involvedObject: {kind: Node, name: big, uid: big}}
---
{apiVersion: v1, kind: Event, metadata: {name: earlier-node, namespace: default}, type: Normal, reason: Gone, message: another uid, involvedObject: {kind: Node, name: big, uid: other}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: bound, annotations: {volume.beta.kubernetes.io/storage-class: old}}
spec: {accessModes: [ReadWriteMany, ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: v}
status:
  phase: Bound
  accessModes: [ReadWriteMany, ReadWriteOnce]
  capacity: {storage: 2Gi}
  conditions: [{type: Resizing, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z", message: soon}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: owned, ownerReferences: [{apiVersion: v1, kind: Pod, name: running}]}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: terms}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  rbd: {monitors: [a], image: i, secretRef: {name: s, namespace: ns}}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}, {key: b, operator: NotIn, values: [c, d]}]}, {matchFields: [{key: metadata.name, operator: In, values: [big]}]}]}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: azure}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], azureFile: {secretName: s, shareName: a}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: gluster}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], glusterfs: {endpoints: e, path: p}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: scale}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], scaleIO: {gateway: g, system: s, volumeName: v, secretRef: {name: s, namespace: ns}}}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: usual, annotations: {storageclass.beta.kubernetes.io/is-default-class: "true", a.b: c, a: d}}
provisioner: example.com/p
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: none}, spec: {drivers: []}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: least}, spec: {drivers: [{name: a.example.com, nodeID: id}]}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {a.b: c, a: b}, ports: [{name: http, port: 80}, {name: other, port: 81}]}
status: {loadBalancer: {ingress: [{ip: 192.0.2.1, ipMode: Proxy}, {hostname: lb.example.com}]}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: web-4, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{name: http, port: 8080}]
endpoints: [{addresses: [10.1.0.1, 10.1.0.9]}, {addresses: [10.1.0.2], conditions: {ready: false}}, {addresses: [10.1.0.3]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: web-6, labels: {kubernetes.io/service-name: web}}
addressType: IPv6
ports: [{name: http, port: 8080}]
endpoints: [{addresses: ["fd00::1"]}, {addresses: ["fd00::2"]}]
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: empty}, addressType: IPv4, endpoints: []}
---
{apiVersion: v1, kind: Endpoints, metadata: {name: two}, subsets: [{addresses: [{ip: 10.1.0.1}], ports: [{port: 80}]}, {notReadyAddresses: [{ip: 10.1.0.2}]}]}
---
{apiVersion: v1, kind: Endpoints, metadata: {name: empty}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: default-only}
spec: {defaultBackend: {service: {name: web, port: {name: http}}}, tls: [{hosts: [a.example.com]}], rules: [{host: a.example.com}]}
status: {loadBalancer: {ingress: [{ip: 192.0.2.2}, {hostname: lb.example.com}, {ip: 192.0.2.1}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: paths}
spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}, {path: /a, pathType: Prefix, backend: {service: {name: web, port: {number: 99}}}}, {path: /b, pathType: Prefix, backend: {resource: {kind: Bucket, name: b}}}]}}]}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: either}
spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {a: b}}}]}, {}, {ports: [{protocol: UDP}]}]}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{}, {to: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: spread}
spec:
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b, c: d}, annotations: {e: f, g: "h\ni"}}
    spec:
      serviceAccountName: default
      priorityClassName: high
      nodeSelector: {a: b, c: d}
      tolerations: [{operator: Exists}, {key: k, value: v}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]
      initContainers: [{name: init, image: i}]
      containers: [{name: c, image: i, env: [{name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], volumeMounts: [{name: a, mountPath: /a}]}]
      volumes: [{name: a, emptyDir: {}}, {name: b, csi: {driver: a.example.com, volumeAttributes: {a: "1", b: "2"}}}]
status: {replicas: 1, conditions: [{type: Available, status: "False", reason: Few}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: claims}
spec:
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}
  volumeClaimTemplates: [{metadata: {name: data, labels: {a: b, c: d}, annotations: {e: f, g: h}}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec: {completions: 99, completionMode: Indexed, template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}
status: {startTime: "2020-01-01T00:00:00Z", active: 1, ready: 1, completedIndexes: "10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48"}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: measured}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: spread}
  maxReplicas: 3
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
  - {type: ContainerResource, containerResource: {name: cpu, container: c, target: {type: Utilization, averageUtilization: 60}}}
  - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}
  - {type: Object, object: {metric: {name: hits}, describedObject: {kind: Service, name: web}, target: {type: AverageValue, averageValue: "5"}}}
  - {type: External, external: {metric: {name: queue}, target: {type: Value, value: "30"}}}
status:
  desiredReplicas: 2
  conditions: [{type: ScalingActive, status: "False", reason: FailedGetResourceMetric, message: no metrics}]
  currentMetrics:
  - {type: Resource, resource: {name: cpu, current: {averageUtilization: 20, averageValue: 10m}}}
  - {type: ContainerResource, containerResource: {name: cpu, container: c, current: {averageUtilization: 30, averageValue: 5m}}}
  - {type: Resource, resource: {name: memory, current: {averageValue: 1Mi}}}
  - {type: Object, object: {metric: {name: hits}, describedObject: {kind: Service, name: web}, current: {averageValue: "4"}}}
  - {type: External, external: {metric: {name: queue}, current: {value: "7"}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: all}, spec: {maxUnavailable: 0, selector: {}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: none}, spec: {}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high, annotations: {a: b, c: d}}, value: 5}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: empty}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: tabs}, data: {a: "one\ttwo\nthree\tfour"}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: mixed}
rules:
- {nonResourceURLs: [/healthz, /metrics], verbs: [get, post]}
- {apiGroups: ["", apps], resources: [pods, deployments/scale], verbs: [list, get]}
- {apiGroups: [""], resources: [pods], verbs: [watch, get]}
- {apiGroups: [""], resources: [secrets], resourceNames: [b, a], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: narrow}
rules: [{apiGroups: ["", apps, networking.k8s.io], resources: [nodes, services, ingresses, deployments, replicasets], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: narrow}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: narrow}
subjects: [{kind: User, name: narrow}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: used, namespace: other}
spec: {scopes: [Terminating, NotBestEffort], hard: {memory: 1Gi, cpu: "2"}}
status: {hard: {memory: 1Gi, cpu: "2"}, used: {memory: "536870912", cpu: 500m}}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: cpu, namespace: other}, spec: {limits: [{type: Container, max: {cpu: "2"}}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: troubled}, status: {conditions: [{type: Odd, status: "True", reason: Why, message: because, lastTransitionTime: "2020-01-01T00:00:00Z"}]}}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: ready}
spec: {cidrs: [10.201.0.0/24, "fd00:201::/112"]}
status: {conditions: [{type: Ready, status: "True", reason: Fine, message: it is ready, lastTransitionTime: "2020-01-01T00:00:00Z"}]}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: odd}
spec: {podIP: a, apiURL: b, HTTPServer: c, two-words: d, snake_case: e, ratio: 0.5, big: 12345678901, grid: [[1, 2], [{a: b}]], empty: {}, none: [], "yes": true}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: names, labels: {a: b}}
spec:
  signerName: example.com/signer
  usages: [server auth]
  expirationSeconds: 7200
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQmZqQ0NBVEFDQVFBd2daTXhDekFKQmdOVkJBWVRBa1JGTVJBd0RnWURWUVFJREFkQ1lYWmhjbWxoTVE4dwpEUVlEVlFRSERBWk5kVzVwWTJneERUQUxCZ05WQkFrTUJFMWhhVzR4RGpBTUJnTlZCQkVNQlRnd016TXhNUXd3CkNnWURWUVFLREFOa1pYWXhEREFLQmdOVkJBb01BMjl3Y3pFTU1Bb0dBMVVFQ3d3RGQyVmlNUXd3Q2dZRFZRUUQKREFOaGJtNHhDakFJQmdOVkJBVVRBVGN3S2pBRkJnTXJaWEFESVFDeEU5OUg2K3EwazRPUDlTd2ZLeW1jSWlGVwp1TGdEL09vTFR6ak1KL3U4cDZCcE1HY0dDU3FHU0liM0RRRUpEakZhTUZnd1ZnWURWUjBSQkU4d1RZSU5ZUzVsCmVHRnRjR3hsTG1OdmJZSU5ZaTVsZUdGdGNHeGxMbU52YlljRUNnQUFBWUVQWVc1dVFHVjRZVzF3YkdVdVkyOXQKaGhaemNHbG1abVU2THk5bGVHRnRjR3hsTG1OdmJTOWhNQVVHQXl0bGNBTkJBUFNGUmNQcVlWNk9IR3JOUzNVdgpnNUREQk5JZWJhdlNwUlgzek5jaWZRWG9YdGlJVVliWWVoRksxVVZMZ0ZhMXdGcUpuL0NjWG54UjEyV2xtMUlIClRRMD0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
