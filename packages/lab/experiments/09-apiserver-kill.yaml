title: One of two API servers dies
summary: >-
  One of two API servers was killed. Clients went on through the other, because API servers keep no state. The dead one
  stayed in the Service "kubernetes" until its lease expired.
description: |
  API servers are stateless, so any number can run side by side. When one dies, its clients connect to another and
  resume their watches from their last resourceVersion. The dead server stays in the endpoints of the Service
  "kubernetes" until its lease has expired and another server has renewed its own.
parameters:
  fault: kill # or pause, or in a simulation power-loss: the server then does not even close its connections
assumesDefaults: true
cluster: { stores: 1, apiservers: 2 }
steps:
  - until: { endpoints: default/kubernetes, count: 2 }
  - wait: [1s, 2s]
  - fault: '{{fault}}'
    target: apiserver-1
    for: 120s
    name: killed
    note: apiserver-1 fails.
  - until: { writes: acknowledged }
    name: written
    note: Writes go on through the other server. The Service "kubernetes" still has both addresses.
  - until: { endpoints: default/kubernetes, count: 1 }
    name: left
    phase: reaction
    note: The dead server's address has left the Service "kubernetes".
  - stop: killed
    note: apiserver-1 comes back.
  - until: { endpoints: default/kubernetes, count: 2 }
    within: 120s
    phase: recovery
    note: The Service has both addresses again.
expect:
  - name: longest time without an acknowledged write
    measure: writeGap
    from: killed
    to: left
    atMost: 5s
    upstream: as long as clients and their load balancer need to find another server
    source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
  - name: until it is removed from the endpoints of "kubernetes"
    from: killed
    to: left
    atLeast: 4s
    atMost: 30s
    upstream: a lease of 15 s, and a reconciliation every 10 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
