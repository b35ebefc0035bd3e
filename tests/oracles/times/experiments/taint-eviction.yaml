title: Many pods are evicted for a taint
description: |
  A node gets a taint that its pods tolerate for 3 s. The requests of all evictions then share one limit.

  wherry lab run taint-eviction.yaml --official all --set pods=5,80
parameters:
  pods: 5
cluster: { hollowNodes: 1 }
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - times: '{{pods}}'
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: web-$n, labels: { app: web } }
        spec:
          nodeName: hollow-node-1
          tolerations: [{ key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 3 }]
          containers: [{ name: web, image: 'wherry/echo:1' }]
  - until: { pods: app=web, ready: '{{pods}}' }
  - run: taint node hollow-node-1 maintenance=true:NoExecute
  - until: { object: nodes/hollow-node-1, contains: { spec: { taints: [{ key: maintenance }] } } }
    name: tainted
  - { until: { pods: app=web, ready: 0 }, name: evicted }
expect:
  - { name: until no pod is ready, from: tainted, to: evicted }
