# A registry at localhost:5001, announced to tools such as Tilt as KEP-1755 says. See docs/use/tilt.md.
#   wherry up --publish 5001:30501
#   wherry apply -f examples/registry.yaml
# It asks for no password, and loses its images with its pod.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: registry
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app: registry
  template:
    metadata:
      labels:
        app: registry
    spec:
      containers:
        - name: registry
          image: registry:2
          readinessProbe:
            httpGet:
              path: /v2/
              port: 5000
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: registry
  namespace: kube-system
spec:
  type: NodePort
  selector:
    app: registry
  ports:
    - port: 5000
      nodePort: 30501
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: local-registry-hosting
  namespace: kube-public
data:
  localRegistryHosting.v1: |
    host: "localhost:5001"
    hostFromClusterNetwork: "registry.kube-system:5000"
