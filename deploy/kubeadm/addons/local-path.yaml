# The default StorageClass. On each node, a pod makes and removes the directories of that node's volumes.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: local-path
  namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: local-path
  namespace: kube-system
  labels:
    k8s-app: local-path
spec:
  selector:
    matchLabels:
      k8s-app: local-path
  template:
    metadata:
      labels:
        k8s-app: local-path
    spec:
      serviceAccountName: local-path
      priorityClassName: system-node-critical
      tolerations:
        - operator: Exists
      containers:
        - name: local-path
          image: localhost/wherry/local-path:1
          args:
            - --path=/var/local-path-provisioner
            # The name that kind, k3s and most exercises have.
            - --provisioner=rancher.io/local-path
            - --nodes=$(NODE_NAME)
            - --healthz-bind-address=0.0.0.0
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          readinessProbe:
            httpGet:
              path: /readyz
              port: 10262
            periodSeconds: 5
          resources:
            requests:
              cpu: 10m
              memory: 64Mi
          volumeMounts:
            # The kubelet looks for a volume at the path that this pod has seen.
            - name: volumes
              mountPath: /var/local-path-provisioner
      volumes:
        - name: volumes
          hostPath:
            path: /var/local-path-provisioner
            type: DirectoryOrCreate
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-path
provisioner: rancher.io/local-path
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
