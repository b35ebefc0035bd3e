# The Service of the cluster DNS, and RBAC for its configuration.
# No selector: the DNS daemon is not a pod, and publishes its own EndpointSlice.
apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
  labels:
    k8s-app: kube-dns
    kubernetes.io/cluster-service: 'true'
    kubernetes.io/name: CoreDNS
spec:
  clusterIP: '10.96.0.10'
  ipFamilyPolicy: PreferDualStack
  ports:
    - { name: dns, port: 53, protocol: UDP, targetPort: 53 }
    - { name: dns-tcp, port: 53, protocol: TCP, targetPort: 53 }
    - { name: metrics, port: 9153, protocol: TCP, targetPort: 9153 }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:dns-configuration
rules:
  - apiGroups: ['']
    resources: [configmaps]
    resourceNames: [kube-dns]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:dns-configuration
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: wherry:dns-configuration
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'system:coredns' }
