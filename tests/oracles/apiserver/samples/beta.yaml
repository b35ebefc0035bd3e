# Of versions that are not final yet.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: { name: oracle-full }
spec:
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  paramKind: { apiVersion: v1, kind: ConfigMap }
  matchConstraints:
    matchPolicy: Exact
    resourceRules: [{ apiGroups: [nobody.example.com], apiVersions: [v1], operations: [CREATE], resources: [things] }]
  matchConditions: [{ name: named, expression: "has(object.metadata.name)" }]
  variables: [{ name: size, expression: "object.spec.size" }]
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration: { expression: "Object{metadata: Object.metadata{labels: {'size': string(variables.size)}}}" }
    - patchType: JSONPatch
      jsonPatch: { expression: "[JSONPatch{op: 'add', path: '/spec/big', value: true}]" }
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata: { name: oracle-full }
spec:
  policyName: oracle-nobody
  paramRef: { selector: { matchLabels: { a: b } }, parameterNotFoundAction: Allow }
  matchResources: { objectSelector: { matchLabels: { a: b } } }
---
apiVersion: certificates.k8s.io/v1beta1
kind: ClusterTrustBundle
metadata: { name: oracle-full }
spec:
  trustBundle: |
    -----BEGIN CERTIFICATE-----
    MIIBODCB66ADAgECAhQdB8WRhST/uEdbZ8X2VHLudPLSYjAFBgMrZXAwETEPMA0G
    A1UEAwwGb3JhY2xlMCAXDTI2MTIyMzAxMTUyM1oYDzIxMjYxMTI5MDExNTIzWjAR
    MQ8wDQYDVQQDDAZvcmFjbGUwKjAFBgMrZXADIQAxsjuaxhIgCR+TwmTPEv0uv7cs
    bNOUo9qSYAal24Lf5qNTMFEwHQYDVR0OBBYEFPwrHX5nxbgpRAEvN++tXCtFN6sU
    MB8GA1UdIwQYMBaAFPwrHX5nxbgpRAEvN++tXCtFN6sUMA8GA1UdEwEB/wQFMAMB
    Af8wBQYDK2VwA0EAe8eH7jgISOx4Zcv6PxKUsBLV/RPRLEdbQUrnr5oNlyP7y2W2
    TjVtOwsM5hkq2fEo4bdybE5AlUqueX0r0+w2CA==
    -----END CERTIFICATE-----
---
apiVersion: coordination.k8s.io/v1beta1
kind: LeaseCandidate
metadata: { name: oracle-full, namespace: oracle }
spec:
  leaseName: someone
  binaryVersion: 1.35.0
  emulationVersion: 1.34.0
  strategy: OldestEmulationVersion
  renewTime: "2026-01-01T00:00:00.000000Z"
---
apiVersion: resource.k8s.io/v1alpha3
kind: DeviceTaintRule
metadata: { name: oracle-full }
spec:
  deviceSelector: { driver: devices.example.com, pool: p, device: d }
  taint: { key: example.com/worn, value: much, effect: NoSchedule, timeAdded: '2026-01-01T00:00:00Z' }
