title: A node's container engine hangs
summary: >-
  A node's container engine hung. The containers kept running, and the node was reported NotReady only late, because the
  kubelet's status update waits for the engine too.
description: |
  Containers keep running when their engine hangs, but they cannot be started, stopped or inspected. The kubelet knows
  after 30 seconds, yet the node stays Ready for two minutes and gets new pods. Each status update asks the runtime for its
  version, and has to wait for that call's timeout. The next update, two minutes later, adds that the PLEG is not healthy.

  The pods stay in their Services all the while. When the engine responds again, the kubelet finds all containers
  unchanged and restarts none. An engine that crashes is reported much sooner: see the experiment engine-dies.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-engine --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-engine, ready: 2 }
    within: 90s
  - fault: partition
    target: [kubelet, docker]
    for: 15m
    name: hung
  - until: { node: node-1, ready: false }
    within: 300s
    name: noticed
    phase: detection
    note: The node is NotReady.
  - run: &condition get node node-1 -o jsonpath={.status.conditions[*].message}
    matches: container runtime is down
  - assert: { pods: app=lab-engine, ready: 2 }
    for: 15s
    phase: impact
    note: The pods still count as ready, since their kubelet is there to report on them.
  - until: { run: *condition, matches: PLEG is not healthy }
    within: 200s
    name: stale
  - stop: hung
    name: back
  - until: { node: node-1, ready: true }
    within: 120s
    name: ready
  - until: { pods: app=lab-engine, ready: 2 }
  - run: wait pod -l app=lab-engine --for=jsonpath={.status.containerStatuses[0].restartCount}=0 --timeout=5s
    phase: recovery
    note: No container was restarted.
  - run: delete deployment lab-engine
    phase: cleanup
expect:
  - name: until the node counts as NotReady
    from: hung
    to: noticed
    atLeast: 110s
    atMost: 160s
    upstream: the kubelet's next status update, plus the 2 minutes of runtimeRequestTimeout
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodestatus/setters.go
  - name: until the PLEG is not healthy
    from: hung
    to: stale
    atLeast: 180s
    atMost: 310s
    upstream: with the first status update after three minutes without a list
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/pleg/generic.go
  - name: from the engine's return until the node is Ready
    from: back
    to: ready
    atMost: 60s
    upstream: at the kubelet's next runtime check
    source: https://kubernetes.io/docs/reference/node/node-status/
