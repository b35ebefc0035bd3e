apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: full }
rules:
  - { apiGroups: [""], resources: [pods, pods/log], verbs: [get, list], resourceNames: [a] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: full }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: full }
subjects:
  - { kind: User, apiGroup: rbac.authorization.k8s.io, name: alice }
  - { kind: Group, name: dev }
  - { kind: ServiceAccount, name: default, namespace: oracle }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: oracle-full }
rules:
  - { apiGroups: [""], resources: [pods], verbs: ["*"] }
  - { nonResourceURLs: [/metrics, "/a/*"], verbs: [get] }
aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: b } }] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: oracle-full }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: Group, name: dev }, { kind: ServiceAccount, name: default, namespace: oracle }]
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: oracle-full }
spec:
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWk1JR0FBZ0VBTUI0eERqQU1CZ05WQkFNTUJXRnNhV05sTVF3d0NnWURWUVFLREFOa1pYWXdXVEFUQmdjcQpoa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVR1WUEySFJnUkxxMlVvbC84N1pQcitoaEpXSG56U1V2MHk1ME94ClQvYmgrTzZhRWdFWGhBTE9QWmpjczNmQU9LaDBPZExNOGpZMHNhaHlwTmtNZWlkam9BQXdDZ1lJS29aSXpqMEUKQXdJRFNBQXdSUUlnRm93RFRPZzVZaytIU0Frd2Rla3VLZHBkbEpKSFZBaFgwK1VlQnRmUDk3SUNJUUNtVkJlVAo5d2VjbFdWRzB5TnZHWUNuM1Z3bTBNbzNVN1p6VG81MGEvcnArdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  signerName: example.com/signer
  expirationSeconds: 3600
  usages: [digital signature, client auth]
---
apiVersion: authorization.k8s.io/v1
kind: SubjectAccessReview
metadata: {}
spec:
  user: alice
  groups: [dev]
  uid: u
  extra: { scopes: [a] }
  resourceAttributes: { namespace: default, verb: get, group: "", version: v1, resource: pods, subresource: log, name: p }
---
apiVersion: authorization.k8s.io/v1
kind: SelfSubjectAccessReview
metadata: {}
spec: { nonResourceAttributes: { path: /metrics, verb: get } }
---
apiVersion: authorization.k8s.io/v1
kind: LocalSubjectAccessReview
metadata: { namespace: oracle }
spec: { user: alice, resourceAttributes: { namespace: oracle, verb: list, resource: secrets } }
---
apiVersion: authorization.k8s.io/v1
kind: SelfSubjectRulesReview
metadata: {}
spec: { namespace: default }
---
apiVersion: authentication.k8s.io/v1
kind: TokenReview
metadata: {}
spec: { token: nonsense, audiences: [a] }
---
apiVersion: authentication.k8s.io/v1
kind: SelfSubjectReview
metadata: {}
