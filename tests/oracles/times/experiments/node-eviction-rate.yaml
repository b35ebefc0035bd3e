title: The rates at which nodes are tainted
description: |
  Four Nodes of one zone never report, which is a full disruption of that zone. Then four of another zone do the same beside one that is
  Ready, which is a partial one.

  wherry lab run node-eviction-rate.yaml --official all --set rate=0.15,2
parameters:
  rate: 0.1
cluster:
  hollowNodes: 1
  kubeControllerManagerArg:
    - node-eviction-rate={{rate}}
    - secondary-node-eviction-rate=0.3
    - large-cluster-size-threshold=4
    - node-startup-grace-period=3s
steps:
  - times: 4
    apply: [{ apiVersion: v1, kind: Node, metadata: { name: full-$n, labels: { topology.kubernetes.io/zone: a } } }]
  - { until: { run: get nodes -o yaml, matches: NoExecute }, name: first }
  - { until: { run: get nodes -o yaml, matches: '(effect: NoExecute[\s\S]*?){4}' }, name: fourth }
  - times: 4
    apply: [{ apiVersion: v1, kind: Node, metadata: { name: partial-$n, labels: { part: second } } }]
  - { until: { run: get nodes -l part=second -o yaml, matches: NoExecute }, name: fifth }
  - { until: { run: get nodes -l part=second -o yaml, matches: '(effect: NoExecute[\s\S]*?){4}' }, name: eighth }
expect:
  - { name: from the first taint to the fourth in a full disruption, from: first, to: fourth }
  - { name: the same in a partial disruption, from: fifth, to: eighth }
