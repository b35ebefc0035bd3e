title: When is a pod tried again after another pod has left?
description: |
  Two pods wait for the only node. One avoids the pod that is there, and the other is avoided by it. Both are tried again when that pod is
  deleted, and neither waits for a flush.

  wherry lab run queueing-hints.yaml --official all --set most=5s,35s
parameters: { most: 5s }
cluster:
  hollowNodes: 1
  kubeSchedulerArg: ['pod-max-in-unschedulable-pods-duration={{most}}']
steps:
  - times: 2
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: blocker-$n, labels: { app: blocker, blocker: b$n } }
        spec:
          terminationGracePeriodSeconds: 0
          containers: [{ name: c, image: 'app:1' }]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { avoided-by: b$n } } }
  - until: { pods: app=blocker, ready: 2 }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: first, labels: { avoided-by: b1 } }
        spec: { containers: [{ name: c, image: 'app:1' }] }
  - wait: 2s
  - delete: pods/default/blocker-1
  - { until: { object: pods/default/first, contains: { spec: { nodeName: hollow-node-1 } } }, within: 90s }
  - wait: 2s
  - name: created
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: avoided, labels: { avoided-by: b2 } }
        spec: { containers: [{ name: c, image: 'app:1' }] }
      - apiVersion: v1
        kind: Pod
        metadata: { name: avoiding }
        spec:
          containers: [{ name: c, image: 'app:1' }]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { blocker: b2 } } }
  - wait: 3s
  - delete: pods/default/blocker-2
  - { until: { object: pods/default/avoiding, contains: { spec: { nodeName: hollow-node-1 } } }, within: 90s, name: avoiding-bound }
  - { until: { object: pods/default/avoided, contains: { spec: { nodeName: hollow-node-1 } } }, within: 90s, name: avoided-bound }
expect:
  - { name: until the pod that avoids another is bound, from: created, to: avoiding-bound }
  - { name: until the pod that another avoids is bound, from: created, to: avoided-bound }
