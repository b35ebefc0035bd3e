title: When is a pod tried again that no event helps?
description: |
  A label of a namespace keeps a pod off the only node, and the scheduler gets no event when the label goes. The second pod is created at the
  flush that placed the first, so its time does not depend on the phase of the flushes.

  wherry lab run unschedulable-flush.yaml --official all --set most=5s,35s
parameters: { most: 5s }
cluster:
  hollowNodes: 1
  kubeSchedulerArg: ['pod-max-in-unschedulable-pods-duration={{most}}']
steps:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: other, labels: { first: avoided, second: avoided } } }
  - until: { object: serviceaccounts/other/default }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: blocker, namespace: other, labels: { app: blocker } }
        spec: { containers: [{ name: c, image: 'app:1' }] }
  - until: { pods: app=blocker, namespace: other, ready: 1 }
  - wait: 2s
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: first }
        spec:
          containers: [{ name: c, image: 'app:1' }]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: blocker } }, namespaceSelector: { matchLabels: { first: avoided } } }
  - wait: 1s
  - run: label namespace other first-
  - { until: { object: pods/default/first, contains: { spec: { nodeName: hollow-node-1 } } }, within: 90s }
  - wait: 2s
  - name: created
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: second }
        spec:
          containers: [{ name: c, image: 'app:1' }]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: blocker } }, namespaceSelector: { matchLabels: { second: avoided } } }
  - wait: 1s
  - run: label namespace other second-
  - { until: { object: pods/default/second, contains: { spec: { nodeName: hollow-node-1 } } }, within: 90s, name: bound }
expect:
  - { name: until it is bound, from: created, to: bound }
