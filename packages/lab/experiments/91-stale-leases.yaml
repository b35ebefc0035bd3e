title: Healthy nodes turn NotReady because a watch of Leases is stalled
summary: >-
  Healthy nodes were marked NotReady. They had renewed their Leases, but the controller reads those from its cache, and
  its watch had stalled.
description: |
  The node lifecycle controller does not ask whether a node's Lease was renewed. It looks into its cache. If that watch
  stalls, every Lease seems old, and after the grace period the controller marks all nodes Unknown, although each has
  renewed its Lease on time. The kubelets notice and report Ready again, and a grace period later it happens once more.

  With --mitigation discount-outage the controller reads a Lease from the server before it believes its cache, much as
  the change in the source does for later versions of Kubernetes.
incident:
  where: Kubernetes pull request 138698, 2026
  source: https://github.com/kubernetes/kubernetes/pull/138698
  read: the description and the first comment, which name the fault that the change repairs.
  differences: >-
    The source does not say why the cache is stale. Here a fault stalls the watch. Three clients that only send
    heartbeats stand for the kubelets. They keep upstream's interval, so the replay does not work with --profile fast.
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
  - until: { run: get events --field-selector reason=NodeNotReady, matches: lab-node-1 }
    within: 90s
    name: marked
    phase: impact
    note: The controller marks the nodes Unknown, although every heartbeat has succeeded.
  - stop: stalled
    phase: recovery
    note: The watch delivers its events, and the nodes report Ready again.
  - until: { node: lab-node-1, ready: true }
  - stop: lab-node
    phase: cleanup
  - run: delete nodes -l lab=lab-node
expect:
  - name: until healthy nodes count as NotReady
    from: stalled
    to: marked
    atLeast: 35s
    atMost: 70s
  - name: heartbeats that fail meanwhile
    measure: errorRate
    of: lab-node
    from: stalled
    to: marked
    atMost: 0%
