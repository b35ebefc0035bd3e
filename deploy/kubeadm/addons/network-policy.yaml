# Enforces NetworkPolicies. On each node, a pod keeps the nftables table "ip wherry-policy", and removes it when it stops.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: network-policy
  namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: network-policy
  namespace: kube-system
  labels:
    k8s-app: network-policy
spec:
  selector:
    matchLabels:
      k8s-app: network-policy
  template:
    metadata:
      labels:
        k8s-app: network-policy
    spec:
      serviceAccountName: network-policy
      priorityClassName: system-node-critical
      hostNetwork: true
      tolerations:
        - operator: Exists
      containers:
        - name: network-policy
          image: localhost/wherry/network-policy:1
          args:
            - --services=false
            - --kubeconfig=/etc/network-policy/kubeconfig.conf
            - --hostname-override=$(NODE_NAME)
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [NET_ADMIN]
          volumeMounts:
            - name: kubeconfig
              mountPath: /etc/network-policy
      volumes:
        # It names the API server's own address and the pod's token, so policies are enforced while Services do not work.
        - name: kubeconfig
          configMap:
            name: kube-proxy
            items:
              - key: kubeconfig.conf
                path: kubeconfig.conf
---
# To find the node's pod range, and the servers of the cluster's DNS.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:network-policy:node-proxier
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:node-proxier
subjects:
  - kind: ServiceAccount
    name: network-policy
    namespace: kube-system
