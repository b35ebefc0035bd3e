title: The leaders' API server freezes, while another one is healthy
summary: >-
  One of two API servers froze. The scheduler and the controller-manager lost their Leases although the other was
  healthy, because each kept using its one open connection.
description: |
  A client sends all its requests over one HTTP/2 connection, and the balancer has given that to one API server. When
  this server freezes, renewals of the Lease time out, but the connection stays open and the next attempt uses it again.
  The scheduler and the controller-manager exit long before the balancer or a ping notices anything.
cluster: { apiservers: 2 }
steps:
  - until: { endpoints: default/kubernetes, count: 2 }
  - fault: kill
    target: apiserver-2
    for: 120s
    name: alone
    note: all clients move to the first server, and stay there
  - until: { endpoints: default/kubernetes, count: 1 }
  - stop: alone
  - until: { endpoints: default/kubernetes, count: 2 }
    within: 120s
  - until: { leader: scheduler }
  - until: { leader: controller-manager }
  - wait: 10s
    phase: setup
    note: All clients are connected to apiserver-1.
  - fault: pause
    target: apiserver-1
    for: 120s
    name: frozen
  - until: { fact: controller-manager exited, since: frozen }
    name: exited
  - until: { fact: scheduler exited, since: frozen }
  - stop: frozen
  - until: { fact: scheduler listed again, since: frozen }
    within: 120s
  - until: { fact: controller-manager listed again, since: frozen }
    within: 120s
expect:
  - name: until the controller-manager exits
    from: frozen
    to: exited
    atLeast: { upstream: 9s, fast: 4s }
    atMost: { upstream: 20s, fast: 12s }
    upstream: 10 s (the renew deadline) after the next renewal was due
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
