title: Clients' rate limits set the pace
description: |
  A ReplicaSet's pods are created, and then collected, as fast as each controller's token bucket allows.

  wherry lab run client-rate-limit.yaml --official all --set qps=20,6
parameters: { qps: 20 }
cluster:
  kubeControllerManagerArg: ['kube-api-qps={{qps}}']
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - wait: 10s
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: many }
        spec:
          replicas: 150
          selector: { matchLabels: { app: many } }
          template:
            metadata: { labels: { app: many } }
            spec:
              schedulingGates: [{ name: example.com/never }]
              containers: [{ name: web, image: 'wherry/echo:1' }]
    name: asked
  - { until: { object: replicasets/default/many, contains: { status: { replicas: 150 } } }, name: created }
  - { delete: replicasets/default/many, name: deleted }
  - { until: { run: get pods -l app=many, matches: No resources }, within: 90s, name: collected }
expect:
  - { name: until all pods exist, from: asked, to: created }
  - { name: until all are collected, from: deleted, to: collected }
