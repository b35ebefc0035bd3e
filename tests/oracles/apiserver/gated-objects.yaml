# Objects with the fields of feature gates. Each is created, and then written to its status if it has one.
path: /api/v1/namespaces/default/pods
spec:
  os: { name: linux }
  containers:
    - name: c
      image: i
      lifecycle: { stopSignal: SIGUSR1 }
      resources: { limits: { example.com/gpu: '1' } }
    - { name: d, image: i, lifecycle: { stopSignal: SIGUSR1, preStop: { sleep: { seconds: 1 } } } }
  volumes:
    - name: v
      projected:
        sources:
          - clusterTrustBundle: { name: roots, path: ca }
          - podCertificate: { signerName: example.com/s, keyType: ED25519, credentialBundlePath: own }
status:
  extendedResourceClaimStatus:
    resourceClaimName: claim
    requestMappings: [{ containerName: c, resourceName: example.com/gpu, requestName: r }]
  containerStatuses:
    - name: c
      image: i
      imageID: ''
      ready: false
      restartCount: 0
      stopSignal: SIGUSR1
      allocatedResourcesStatus: [{ name: example.com/gpu, resources: [{ resourceID: a, health: Healthy }] }]
---
path: /apis/apps/v1/namespaces/default/statefulsets
spec:
  selector: { matchLabels: { a: b } }
  updateStrategy: { rollingUpdate: { maxUnavailable: 2 } }
  template:
    metadata: { labels: { a: b } }
    spec:
      containers: [{ name: c, image: i }]
      volumes: [{ name: v, projected: { sources: [{ clusterTrustBundle: { name: roots, path: ca } }] } }]
---
path: /apis/coordination.k8s.io/v1/namespaces/default/leases
spec: { strategy: OldestEmulationVersion, preferredHolder: other }
---
path: /apis/resource.k8s.io/v1/deviceclasses
spec: { extendedResourceName: example.com/gpu }
---
path: /apis/resource.k8s.io/v1beta1/resourceslices
spec:
  driver: example.com
  pool: { name: p, resourceSliceCount: 1 }
  nodeName: n
  devices: [{ name: a, basic: { taints: [{ key: worn, effect: NoSchedule, timeAdded: '2025-01-01T00:00:00Z' }] } }]
---
path: /apis/resource.k8s.io/v1/resourceslices
spec:
  driver: example.com
  pool: { name: p, resourceSliceCount: 1 }
  nodeName: n
  devices:
    - name: a
      taints: [{ key: worn, effect: NoSchedule, timeAdded: '2025-01-01T00:00:00Z' }]
      allowMultipleAllocations: true
      capacity: { memory: { value: '8', requestPolicy: { default: '1' } } }
      bindsToNode: true
      bindingConditions: [Ready]
      bindingFailureConditions: [Failed]
---
path: /apis/resource.k8s.io/v1/resourceslices
spec:
  driver: example.com
  pool: { name: p, resourceSliceCount: 1 }
  nodeName: n
  sharedCounters: [{ name: bus, counters: { lanes: { value: '4' } } }]
---
# With the gate on, this contradicts itself. With it off, what remains is valid.
path: /apis/resource.k8s.io/v1/resourceslices
isValidOnlyWhenDropped: true
spec:
  driver: example.com
  pool: { name: p, resourceSliceCount: 1 }
  nodeName: n
  perDeviceNodeSelection: true
  devices:
    - name: a
      nodeName: n
      allNodes: true
      nodeSelector: { nodeSelectorTerms: [{ matchExpressions: [{ key: a, operator: Exists }] }] }
      consumesCounters: [{ counterSet: bus, counters: { lanes: { value: '1' } } }]
---
path: /apis/resource.k8s.io/v1/namespaces/default/resourceclaimtemplates
isValidOnlyWhenDropped: true
spec:
  spec:
    devices:
      requests: [{ name: r, exactly: { deviceClassName: c, tolerations: [{ operator: Exists }] } }]
      constraints: [{ matchAttribute: example.com/a, distinctAttribute: example.com/b }]
---
path: /apis/resource.k8s.io/v1/namespaces/default/resourceclaims
spec:
  devices:
    requests:
      - name: r
        exactly: { deviceClassName: c, tolerations: [{ operator: Exists }], capacity: { requests: { memory: '1' } } }
      - name: s
        firstAvailable:
          - { name: t, deviceClassName: c, tolerations: [{ operator: Exists }], capacity: { requests: { memory: '1' } } }
status:
  allocation:
    allocationTimestamp: '2025-01-01T00:00:00Z'
    devices:
      results:
        - request: r
          driver: example.com
          pool: p
          device: a
          tolerations: [{ operator: Exists }]
          shareID: 11111111-1111-4111-8111-111111111111
          consumedCapacity: { memory: '1' }
          bindingConditions: [Ready]
          bindingFailureConditions: [Failed]
  devices: [{ driver: example.com, pool: p, device: a, shareID: 11111111-1111-4111-8111-111111111111, conditions: [] }]
