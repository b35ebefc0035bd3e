# RBAC of the hollow-nodes daemon, for `wherry up --hollow-nodes`. Beyond these rules it impersonates its nodes, so the
# Node authorizer and NodeRestriction limit it as they limit kubelets. packages/presets/src/addons/hollow-rbac.ts
# adds the rule that lists the nodes' user names.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:hollow-nodes
rules:
  - apiGroups: ['']
    resources: [nodes, pods]
    verbs: [list, watch]
  - apiGroups: ['']
    resources: [events]
    verbs: [create, patch, update]
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  - apiGroups: ['']
    resources: [groups]
    resourceNames: ['system:nodes']
    verbs: [impersonate]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:hollow-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: wherry:hollow-nodes
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'wherry:hollow-nodes' }
