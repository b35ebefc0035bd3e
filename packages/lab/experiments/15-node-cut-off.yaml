title: A worker node is partitioned but keeps running
summary: >-
  A node lost its network but kept running. Its StatefulSet pod was evicted and not replaced, because nobody could
  confirm that it had stopped. It took the node's return, or an operator's out-of-service taint.
description: |
  The control plane cannot tell a partitioned node from a dead one. Its pods are replaced elsewhere while the old ones
  keep running, unreachable. That is harmless for a web server but not for a database, so a StatefulSet's pod is not
  replaced: two pods with one identity could both write.

  When the network returns, the kubelet sees that its pods were deleted and stops them. That can take a minute, since its
  watch is backing off. If it never returns, an operator must power the machine off and add the out-of-service taint.
parameters:
  grace: { upstream: 50s, fast: 4s } # how long a node may be silent
  toleration: 10 # how many seconds a pod then stays on it, up to 780
assumesDefaults: true
cluster:
  nodes: 2
  kubeControllerManagerArg: ['node-monitor-grace-period={{grace}}']
steps:
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: lab-db }
        spec:
          serviceName: lab-db
          replicas: 2
          podManagementPolicy: Parallel
          selector: { matchLabels: { app: lab-db } }
          template:
            metadata: { labels: { app: lab-db } }
            spec:
              # By default a pod stays on an unreachable node for 300 s.
              tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: '{{toleration}}' }]
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: kubernetes.io/hostname
                  whenUnsatisfiable: DoNotSchedule
                  nodeTaintsPolicy: Honor
                  labelSelector: { matchLabels: { app: lab-db } }
              containers: [{ name: db, image: "wherry/echo:1" }]
  - until: { pods: app=lab-db, ready: 2 }
    within: 90s
    phase: setup
    note: A StatefulSet has one pod on each of two nodes.
  - fault: disconnect-node
    target: node-2
    for: 15m
    name: unplugged
    note: node-2 loses its network. Its pod keeps running.
  - until: { node: node-2, ready: false }
    within: { upstream: 80s, fast: 20s }
    name: noticed
    note: The missing heartbeat has been noticed, and node-2 is NotReady.
  - until: { run: get pods -l app=lab-db, matches: Terminating }
    within: 60s
  - assert: { pods: app=lab-db, ready: 1 }
    for: 25s # longer than the 20 s between two checks of the pod garbage collector
    phase: impact
    note: The pod on node-2 stays Terminating, and is not replaced.
  - stop: unplugged
    name: back
    note: The network is repaired.
  - until: { pods: app=lab-db, ready: 2 }
    within: 180s
    name: whole
    phase: recovery
    note: The kubelet has confirmed the pod's end, and two pods are ready again.
  - until: { run: 'get node node-2 -o jsonpath=[{.spec.taints}]', matches: '\[\]' }
  - run: delete pod lab-db-1
    note: For the second half, lab-db-1 is replaced, so that each node has one pod again.
  - until: { pods: app=lab-db, ready: 2 }
  - until: { pods: app=lab-db, ready: 1, onNode: node-2 }
  - fault: kill-node
    target: node-2
    for: 15m
    name: switched-off
    note: This time node-2 is switched off.
  - until: { node: node-2, ready: false }
    within: { upstream: 80s, fast: 20s }
  - run: taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    name: declared
    phase: reaction
    note: An operator gives the node the out-of-service taint.
  - until: { pods: app=lab-db, ready: 2, notOnNode: node-2 }
    within: 90s
    name: moved
    phase: recovery
    note: Both pods are ready on node-1.
  - stop: switched-off
    note: node-2 is switched on again.
  - until: { node: node-2, ready: true }
    within: 120s
  - run: taint node node-2 node.kubernetes.io/out-of-service-
    phase: cleanup
  - delete: statefulsets/lab-db
  - until: { pods: app=lab-db, ready: 0 }
expect:
  - name: until the node counts as NotReady
    from: unplugged
    to: noticed
    atLeast: { upstream: 38s, fast: 2s }
    atMost: { upstream: 65s, fast: 12s }
    upstream: 50 s (node-monitor-grace-period), checked every 5 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: from reconnecting the node until both pods are ready
    from: back
    to: whole
    atMost: 120s
    upstream: the kubelet's watch backs off for up to 60 s; then it stops the old pod, which is recreated
    source: https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/
  - name: from the out-of-service taint until the pod runs elsewhere
    from: declared
    to: moved
    atMost: 60s
    upstream: its pods are force-deleted and recreated on other nodes
    source: https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/
