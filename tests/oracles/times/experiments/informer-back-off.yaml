title: Informers back off while the API server is away
description: |
  A refused watch is tried again after 0.8 to 1.6 s, and twice as long each time. The restarted server answers 410, and
  the informer backs off once more before it lists.

  wherry lab run informer-back-off.yaml --official all --set outage=1s,12s --seeds 2
parameters: { outage: 1s }
cluster:
  kubeControllerManagerArg: [leader-elect=false]
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - wait: [3s, 5s]
  - { fault: kill, target: apiserver, name: killed }
  - wait: '{{outage}}'
  - { stop: killed, name: back }
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: after } }
  - { until: { object: serviceaccounts/after/default, exists: true }, within: 3m, name: reconciled }
expect:
  - { name: until a controller acts, from: back, to: reconciled }
