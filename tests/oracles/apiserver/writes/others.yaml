kind: APIService
name: v1.NAME.example.com
hasController: true
spec: { group: NAME.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10 }
changes:
  "": { versionPriority: 11 }
status:
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: CustomResourceDefinition
name: things.NAME.example.org
hasController: true
spec:
  group: NAME.example.org
  scope: Cluster
  names: { plural: things, kind: Thing }
  versions:
    - { name: v1, served: false, storage: true, schema: { openAPIV3Schema: { type: object } } }
    - { name: v0, served: false, storage: false, schema: { openAPIV3Schema: { type: object } } }
changes:
  "": { names: { plural: things, kind: Thing, categories: [sent] } }
  status: { scope: Namespaced, names: { plural: things, kind: Other } }
status:
  acceptedNames: { plural: things, singular: thing, kind: Thing, listKind: ThingList }
  storedVersions: [v1, v0]
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: Box
spec: { size: 2 }
changes:
  "": { size: 3 }
  status: { size: 3, color: red }
status: { size: 1, selector: a=b, phase: Open }
---
kind: CertificateSigningRequest
spec:
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWk1JR0FBZ0VBTUI0eERqQU1CZ05WQkFNTUJXRnNhV05sTVF3d0NnWURWUVFLREFOa1pYWXdXVEFUQmdjcQpoa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVR1WUEySFJnUkxxMlVvbC84N1pQcitoaEpXSG56U1V2MHk1ME94ClQvYmgrTzZhRWdFWGhBTE9QWmpjczNmQU9LaDBPZExNOGpZMHNhaHlwTmtNZWlkam9BQXdDZ1lJS29aSXpqMEUKQXdJRFNBQXdSUUlnRm93RFRPZzVZaytIU0Frd2Rla3VLZHBkbEpKSFZBaFgwK1VlQnRmUDk3SUNJUUNtVkJlVAo5d2VjbFdWRzB5TnZHWUNuM1Z3bTBNbzNVN1p6VG81MGEvcnArdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  signerName: example.com/signer
  usages: [client auth]
changes:
  "": { signerName: example.com/other, username: other }
status:
  certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJPRENCNjZBREFnRUNBaFFkQjhXUmhTVC91RWRiWjhYMlZITHVkUExTWWpBRkJnTXJaWEF3RVRFUE1BMEcKQTFVRUF3d0diM0poWTJ4bE1DQVhEVEkyTVRJeU16QXhNVFV5TTFvWUR6SXhNall4TVRJNU1ERXhOVEl6V2pBUgpNUTh3RFFZRFZRUUREQVp2Y21GamJHVXdLakFGQmdNclpYQURJUUF4c2p1YXhoSWdDUitUd21UUEV2MHV2N2NzCmJOT1VvOXFTWUFhbDI0TGY1cU5UTUZFd0hRWURWUjBPQkJZRUZQd3JIWDVueGJncFJBRXZOKyt0WEN0Rk42c1UKTUI4R0ExVWRJd1FZTUJhQUZQd3JIWDVueGJncFJBRXZOKyt0WEN0Rk42c1VNQThHQTFVZEV3RUIvd1FGTUFNQgpBZjh3QlFZREsyVndBMEVBZThlSDdqZ0lTT3g0WmN2NlB4S1VzQkxWL1JQUkxFZGJRVXJucjVvTmx5UDd5MlcyClRqVnRPd3NNNWhrcTJmRW80YmR5YkU1QWxVcXVlWDByMCt3MkNBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastUpdateTime: "2020-01-02T00:00:00Z", lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: PodCertificateRequest
spec:
  signerName: example.com/signer
  podName: p
  podUID: pod-uid
  serviceAccountName: default
  serviceAccountUID: account-uid
  nodeName: n
  nodeUID: node-uid
  # A request with an Ed25519 key and no subject.
  stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAFcvkw91s0/OahXzA8cMWhPCH+K/bpkxETt8h/YmqvXWgADAFBgMrZXADQQDatfGgXtXGX5OHD1+cQKWYbAtlQboSsitkeSMHNzbPwDKZQ93sA2Hzk038hE/qwyaO1ieh+PdNN3uEvkhQO9cJ
status:
  conditions: [{ type: Denied, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: Ingress
spec: { defaultBackend: { service: { name: s, port: { number: 80 } } } }
changes:
  "": { ingressClassName: other }
status:
  loadBalancer: { ingress: [{ ip: 192.0.2.1, hostname: a.example.com, ports: [{ port: 80, protocol: TCP, error: Sent }] }] }
---
kind: ServiceCIDR
spec: { cidrs: [10.111.0.0/24] }
status:
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: CSINode
spec: { drivers: [{ name: csi.example.com, nodeID: n, topologyKeys: [example.com/zone] }] }
status: {}
---
kind: DeviceTaintRule
spec: { deviceSelector: { driver: gpu.example.com }, taint: { key: example.com/k, effect: NoSchedule, timeAdded: "2020-01-02T00:00:00Z" } }
changes:
  "": { deviceSelector: { driver: other.example.com } }
status:
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: VolumeAttachment
spec: { attacher: csi.example.com, nodeName: n, source: { persistentVolumeName: v } }
status:
  attached: true
  attachmentMetadata: { a: b }
  attachError: { time: "2020-01-02T00:00:00Z", message: m, errorCode: 1 }
  detachError: { time: "2020-01-02T00:00:00Z", message: m, errorCode: 2 }
---
kind: ValidatingAdmissionPolicy
spec:
  matchConstraints: { resourceRules: [{ apiGroups: [nobody.example.com], apiVersions: [v1], operations: [CREATE], resources: [things] }] }
  validations: [{ expression: "true" }]
changes:
  "": { failurePolicy: Ignore }
status:
  observedGeneration: 1
  typeChecking: { expressionWarnings: [{ fieldRef: spec.validations, warning: w }] }
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: ResourceClaim
apiVersion: resource.k8s.io/v1beta1
spec: { devices: { requests: [{ name: one, deviceClassName: gpu }] } }
status:
  allocation:
    devices: { results: [{ request: one, driver: gpu.example.com, pool: p, device: d }] }
    nodeSelector: { nodeSelectorTerms: [{ matchExpressions: [{ key: k, operator: Exists }] }] }
  reservedFor: [{ resource: pods, name: p, uid: u }]
  devices:
    - driver: gpu.example.com
      pool: p
      device: d
      data: { a: 1 }
      networkData: { interfaceName: eth0, ips: [192.0.2.1/24], hardwareAddress: a }
      conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: ResourceClaim
spec: { devices: { requests: [{ name: one, exactly: { deviceClassName: gpu } }] } }
status:
  allocation:
    devices: { results: [{ request: one, driver: gpu.example.com, pool: p, device: d }] }
    nodeSelector: { nodeSelectorTerms: [{ matchExpressions: [{ key: k, operator: Exists }] }] }
  reservedFor: [{ resource: pods, name: p, uid: u }]
  devices:
    - driver: gpu.example.com
      pool: p
      device: d
      data: { a: 1 }
      networkData: { interfaceName: eth0, ips: [192.0.2.1/24], hardwareAddress: a }
      conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: FlowSchema
hasController: true
spec: { priorityLevelConfiguration: { name: catch-all }, matchingPrecedence: 9000 }
changes:
  "": { matchingPrecedence: 9001 }
status:
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: PriorityLevelConfiguration
spec: { type: Limited, limited: { nominalConcurrencyShares: 1, limitResponse: { type: Reject } } }
changes:
  "": { limited: { nominalConcurrencyShares: 2, limitResponse: { type: Reject } } }
status:
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: StorageVersion
name: example.com.NAME
spec: {}
status:
  storageVersions: [{ apiServerID: a, encodingVersion: v1, decodableVersions: [v1], servedVersions: [v1] }]
  commonEncodingVersion: v1
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: StorageVersionMigration
spec: { resource: { group: example.com, resource: things } }
status:
  resourceVersion: "7"
  conditions: [{ type: Running, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
