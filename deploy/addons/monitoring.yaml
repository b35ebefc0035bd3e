# The Services that kube-prometheus' ServiceMonitors select, and the store's. They have no selector, since the daemons
# are not pods: `wherry up` writes their endpoints.
apiVersion: v1
kind: Service
metadata:
  name: kube-scheduler
  namespace: kube-system
  labels:
    app.kubernetes.io/name: kube-scheduler
spec:
  clusterIP: None
  ports:
    - { name: https-metrics, port: 10259, protocol: TCP }
---
apiVersion: v1
kind: Service
metadata:
  name: kube-controller-manager
  namespace: kube-system
  labels:
    app.kubernetes.io/name: kube-controller-manager
spec:
  clusterIP: None
  ports:
    - { name: https-metrics, port: 10257, protocol: TCP }
---
apiVersion: v1
kind: Service
metadata:
  name: kube-etcd
  namespace: kube-system
  labels:
    app.kubernetes.io/name: kube-etcd
spec:
  clusterIP: None
  ports:
    - { name: http-metrics, port: 2381, protocol: TCP }
