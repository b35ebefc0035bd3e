# Workloads at their third revision.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}, annotations: {deployment.kubernetes.io/revision: "3", kubernetes.io/change-cause: third, since: "3"}}
spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:3"}]}}}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-1
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]
spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web, pod-template-hash: h1}}, spec: {containers: [{name: main, image: "web:1"}]}}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-2
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "2", kubernetes.io/change-cause: change 2}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]
spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web, pod-template-hash: h2}}, spec: {containers: [{name: main, image: "web:2"}]}}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-3
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "3", kubernetes.io/change-cause: change 3}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]
spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web, pod-template-hash: h3}}, spec: {containers: [{name: main, image: "web:3"}]}}}
