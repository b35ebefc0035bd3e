title: A node's container engine dies, and is started again
summary: >-
  A node's container engine was killed. Running containers went on, because they are not its children, but no new one
  could start until it was back.
description: |
  Containers are not children of the engine: each has its own shim process and keeps running when the engine crashes.
  But no new container can start, and after half a minute the kubelet reports the node as not ready. The restarted
  engine finds the containers again, and the kubelet recognizes them by their labels, so none is restarted or
  duplicated.

  This experiment kills the Docker engine of the whole machine, so it runs only with an engine that wherry started. With
  any other, such as one managed by systemd, it is refused: run engine-hangs instead.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-engine --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-engine, ready: 2 }
    within: 90s
  - run: get pods -l app=lab-engine -o jsonpath={.items[*].status.containerStatuses[*].containerID}
    matches: ^\w+://\w+ \w+://\w+$
    saveAs: containers
  - fault: kill
    target: docker
    for: 15m
    name: killed
  - run: create deployment lab-late --image wherry/echo:1
  - until: { node: node-1, ready: false }
    within: 120s
    name: noticed
    phase: detection
    note: The node is NotReady.
  - assert: { pods: app=lab-late, ready: 0 }
    for: 1s
    phase: impact
    note: A new pod has to wait.
  - stop: killed
    name: back
  - until: { node: node-1, ready: true }
    within: 120s
    name: ready
  - until: { pods: app=lab-late, ready: 1 }
    within: 120s
  - until: { pods: app=lab-engine, ready: 2 }
  - run: get pods -l app=lab-engine -o jsonpath={.items[*].status.containerStatuses[*].containerID}
    matches: ^{{containers}}$
    phase: recovery
    note: The pods have the same containers as before, and no others.
  - run: delete deployment lab-engine lab-late
    phase: cleanup
expect:
  - name: until the node counts as NotReady
    from: killed
    to: noticed
    atLeast: 20s
    atMost: 60s
    upstream: 30 s without a response from the runtime, plus the kubelet's next status update
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/runtime.go
  - name: from the engine's return until the node is Ready
    from: back
    to: ready
    atMost: 60s
    upstream: at the kubelet's next runtime check
    source: https://kubernetes.io/docs/reference/node/node-status/
