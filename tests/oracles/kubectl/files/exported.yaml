# As "kubectl get -o yaml" prints the objects of another cluster.
apiVersion: v1
kind: List
metadata: {resourceVersion: ""}
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: copy
    namespace: work
    annotations: {deployment.kubernetes.io/revision: "3"}
    creationTimestamp: "2026-03-01T08:00:00Z"
    generation: 3
    resourceVersion: "4"
    uid: 11111111-2222-4333-8444-666666666666
  spec:
    replicas: 1
    selector: {matchLabels: {app: copy}}
    template:
      metadata: {creationTimestamp: null, labels: {app: copy}}
      spec: {containers: [{name: main, image: "web:1"}]}
  status: {observedGeneration: 3, readyReplicas: 1, replicas: 1}
