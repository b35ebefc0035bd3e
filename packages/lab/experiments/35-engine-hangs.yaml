title: A node's container engine hangs
description: |
  Containers keep running when their engine hangs, but they cannot be started, stopped or inspected. After 30 seconds the
  kubelet reports the node as not ready, which keeps new pods away but leaves its pods in their Services. After three
  minutes without a list of containers it adds that the PLEG is not healthy. When the engine responds again, the kubelet finds all
  containers unchanged and restarts none. For an engine that crashes, see the experiment engine-dies.
cluster: { nodes: 1, failures: upstream }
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
  - run: &condition get node node-1 -o jsonpath={.status.conditions[*].message}
    matches: container runtime is down
  - assert: { pods: app=lab-engine, ready: 2 }
    for: 15s
    note: the pods still count as ready, since their kubelet is there to report on them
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
    note: no container was restarted
  - run: delete deployment lab-engine
expect:
  - name: until the node counts as NotReady
    from: hung
    to: noticed
    atLeast: 20s
    atMost: 60s
    upstream: 30 s without a response from the runtime, plus the kubelet's next status update
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/runtime.go
  - name: until the PLEG is not healthy
    from: hung
    to: stale
    atLeast: 175s
    atMost: 210s
    upstream: three minutes after its last list
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/pleg/generic.go
  - name: from the engine's return until the node is Ready
    from: back
    to: ready
    atMost: 60s
    upstream: at the kubelet's next runtime check
    source: https://kubernetes.io/docs/reference/node/node-status/
