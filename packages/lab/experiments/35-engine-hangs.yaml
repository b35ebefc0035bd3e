title: A node's container engine hangs
learn: |
  Containers run without the engine that started them, but nobody can start, stop or look at them any more. The kubelet cannot say
  how its pods are, and after a while tells that the node is not ready. When the engine answers again, the kubelet finds all
  containers as they were, and restarts none. For an engine that crashes and is started again, see engine-dies.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-engine --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-engine, ready: 2 }
    within: 90s
  - fault: cut
    target: [kubelet, docker]
    for: 15m
    as: hung
  - until: { node: node-1, ready: false }
    within: 300s
    as: noticed
  - mend: hung
    as: back
  - until: { node: node-1, ready: true }
    within: 120s
    as: ready
  - until: { pods: app=lab-engine, ready: 2 }
  - run: wait pod -l app=lab-engine --for=jsonpath={.status.containerStatuses[0].restartCount}=0 --timeout=5s
    note: no container was restarted
  - run: delete deployment lab-engine
expect:
  - what: from the engine's return until the node is Ready
    from: back
    to: ready
    atMost: 60s
    upstream: at the kubelet's next look
    source: https://kubernetes.io/docs/reference/node/node-status/
