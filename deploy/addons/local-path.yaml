# The default StorageClass and RBAC for its provisioner.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:local-path-provisioner
rules:
  - apiGroups: ['']
    resources: [persistentvolumes]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [persistentvolumeclaims/status]
    verbs: [patch]
  - apiGroups: ['']
    resources: [nodes]
    verbs: [get]
  - apiGroups: ['']
    resources: [events]
    verbs: [create, patch, update]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch, update]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:local-path-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: wherry:local-path-provisioner
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'wherry:local-path-provisioner' }
---
# To return a claim to the scheduler. A role of its own, since `up` changes no role that a cluster already has.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:local-path-provisioner:claims
rules:
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:local-path-provisioner:claims
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'wherry:local-path-provisioner:claims' }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'wherry:local-path-provisioner' }
---
# Like kind's: a volume is created when its first pod is scheduled, and deleted with its claim.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations:
    storageclass.kubernetes.io/is-default-class: 'true'
provisioner: wherry.io/local-path
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
