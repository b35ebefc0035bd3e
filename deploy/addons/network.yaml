# RBAC for the pod network, which upstream leaves to a network add-on.
# The kubelet adds routes to other nodes' pods, but the Node authorizer lets it read only its own Node.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:pod-network
rules:
  - apiGroups: ['']
    resources: [nodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:pod-network
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: wherry:pod-network
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'system:nodes' }
---
# The proxy enforces policies that select pods on any node. On a joined host it authenticates as the node.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:network-policy
rules:
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods, namespaces]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:network-policy
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: wherry:network-policy
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'system:kube-proxy' }
  - { apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'system:nodes' }
