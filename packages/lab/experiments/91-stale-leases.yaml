title: The node controller's watch of Leases stalls
summary: >-
  The watch of Leases stalled, so every Lease in the controller's cache grew old. The controller marks healthy nodes
  NotReady for that only with its gate NodeControllerLeaseCircuitBreaker off.
description: |
  The node lifecycle controller hears heartbeats through its cache. If that watch stalls, every Lease seems old. Before
  it marks a node, the controller therefore reads that node's Lease from the API server. It finds a newer one, and judges
  no node until its cache has caught up.

  With --set gate=false it believes its cache, as it did before Kubernetes 1.37. After the grace period it marks all nodes
  Unknown, although each has renewed its Lease on time. The kubelets notice and report Ready again, and a grace period
  later it happens once more.
incident:
  where: Kubernetes pull request 138698, 2026
  source: https://github.com/kubernetes/kubernetes/pull/138698
  read: the description and the first comment, which name the fault that the change repairs.
  differences: >-
    The source does not say why the cache is stale. Here a fault stalls the watch. Three clients that only send
    heartbeats stand for the kubelets. They keep upstream's interval, so the replay does not work with --profile fast.
parameters: { gate: true }
cluster:
  kubeControllerManagerArg: ['feature-gates=NodeControllerLeaseCircuitBreaker={{gate}}']
steps:
  - clients: 3
    pattern: heartbeat
    name: lab-node
  - until: { clients: lab-node, are: succeeding }
  - until: { node: lab-node-3, ready: true }
  - fault: stall-watch
    target: user/system:kube-controller-manager
    resource: leases
    for: 5m
    name: stalled
    phase: fault
    note: The controller-manager's watch of Leases delivers nothing.
  - if: { gate: true }
    assert: { node: lab-node-1, ready: true }
    for: 70s
    phase: reaction
    note: The grace period passes, but the controller finds a newer Lease on the server, and marks no node.
  - if: { gate: false }
    until: { run: get events --field-selector reason=NodeNotReady, matches: lab-node-1 }
    within: 90s
    phase: impact
    note: The controller marks the nodes Unknown, although every heartbeat has succeeded.
  - stop: stalled
    name: ended
    phase: recovery
    note: The watch delivers its events.
  - until: { node: lab-node-1, ready: true }
  - stop: lab-node
    phase: cleanup
  - run: delete nodes -l lab=lab-node
expect:
  - name: heartbeats that fail meanwhile
    measure: errorRate
    of: lab-node
    from: stalled
    to: ended
    atMost: 0%
