# For `wherry up --official apiserver`: the RBAC of Wherry's daemons that its own API server creates, and
# kube-apiserver does not.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:coredns
rules:
  - apiGroups: ['']
    resources: [namespaces, services]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system:coredns
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:coredns' }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'system:coredns' }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: system:coredns
  namespace: kube-system
rules:
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [create, delete, get, list, patch, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: system:coredns
  namespace: kube-system
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: 'system:coredns' }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'system:coredns' }
---
# Without --use-service-account-credentials Wherry's controllers share one user, and with it that user still approves
# kubelets' serving certificates. Upstream's roles differ from version to version, and the user can already
# request a token of every service account. The binding is removed when Wherry's API server returns.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:controllers-on-kube-apiserver
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'system:kube-controller-manager' }
