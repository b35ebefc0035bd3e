title: A node's container engine dies, and is started again
learn: |
  Containers are not the engine's children: each has a small guardian of its own, and runs on when the engine crashes. But nothing new
  can start, and after half a minute the kubelet tells that the node is not ready. The next engine finds the containers again, and the
  kubelet knows them by their labels: none is restarted, and none is made a second time.

  This kills the Docker engine of the whole machine, and so only one that wherry itself has started. With any other, systemd's for
  example, the experiment is refused: run engine-hangs there.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-engine --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-engine, ready: 2 }
    within: 90s
  - run: get pods -l app=lab-engine -o jsonpath={.items[*].status.containerStatuses[*].containerID}
    says: ^docker://\w+ docker://\w+$
    remember: containers
  - fault: kill
    target: docker
    for: 15m
    as: killed
  - run: create deployment lab-late --image wherry/echo:1
  - until: { node: node-1, ready: false }
    within: 120s
    as: noticed
  - holds: { pods: app=lab-late, ready: 0 }
    for: 1s
    note: what is new has to wait
  - mend: killed
    as: back
  - until: { node: node-1, ready: true }
    within: 120s
    as: ready
  - until: { pods: app=lab-late, ready: 1 }
    within: 120s
  - until: { pods: app=lab-engine, ready: 2 }
  - run: get pods -l app=lab-engine -o jsonpath={.items[*].status.containerStatuses[*].containerID}
    says: ^{{containers}}$
    note: the same containers as before, and no others
  - run: delete deployment lab-engine lab-late
expect:
  - what: until the node counts as NotReady
    from: killed
    to: noticed
    atLeast: 20s
    atMost: 60s
    upstream: 30 s without an answer of the runtime, and the kubelet's next report
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/runtime.go
  - what: from the engine's return until the node is Ready
    from: back
    to: ready
    atMost: 60s
    upstream: at the kubelet's next look
    source: https://kubernetes.io/docs/reference/node/node-status/
