title: How do your workloads do when nodes are drained, or die?
summary: >-
  The workloads of {{manifests}} met a rolling drain of the nodes, a dead node and a lost zone. They were loaded anew for each.
description: |
  This loads your manifests: a file, a folder, a kustomization, the output of "helm template" or of "kubectl get -o yaml".
  For each workload it gives the fewest ready pods, and the time without any. A pod on a dead node counts as lost at once.
  The drain ends at the first node that is blocked, and the node and the zone that die are those that do most harm.
  A workload that is "not hit" had no pod there.

  It also sends twenty requests a second for "/" to the first port of one Service, if its pods answer. They enter at node-1,
  which stands for a load balancer and gets no pods. It finds hazards, but cannot show that an application is safe.

  wherry lab run own-service --simulate --set manifests=app.yaml --set service=web --seeds 5
parameters:
  manifests: examples/echo.yaml # list several to compare them
  service: echo # it gets the requests
  namespace: default # for objects that name none
  nodes: 7 # with node-1
  toleration: { upstream: 300, fast: 2 } # the seconds for which a pod stays on a dead node, unless it says otherwise
  zones: 3
  cpu: 4 # of each node
  memory: 8Gi
  reboot: { upstream: 1m, fast: 2s } # for how long a drained node stays away
  patience: { upstream: 10m, fast: 2m } # how long each wait may take
cluster:
  nodes: '{{nodes}}'
  zones: '{{zones}}'
  nodeCpu: '{{cpu}}'
  nodeMemory: '{{memory}}'
  kubeApiserverArg: ['default-unreachable-toleration-seconds={{toleration}}']
steps:
  - run: cordon node-1
  - run: label node node-1 topology.kubernetes.io/zone-
    name: begun
  - &load
    load: '{{manifests}}'
    namespace: '{{namespace}}'
    expose: &service '{{namespace}}/{{service}}'
    name: loaded
  - until: { workloads: ready }
    within: &patience '{{patience}}'
    optional: true
    name: started
  - traffic: *service
    optional: true
    name: users
  - wait: [2s, 3s]
    name: draining
    phase: setup
    note: The workloads have their pods.

  - drain: nodes
    selector: &workers kubernetes.io/hostname!=node-1
    for: '{{reboot}}'
    within: *patience
    optional: true
    name: drained
    phase: fault
    note: A rolling drain begins.
  - &recover
    until: { workloads: recovered }
    within: *patience
    optional: true
  - wait: 5s
    note: requests that hang have timed out by now
    name: drain-over
  - until: { traffic: users, is: succeeding }
    within: 20s
    optional: true
    name: served
  - stop: users

  # Each fault leaves the pods on other nodes than those which the scheduler would choose.
  - stop: loaded
  - *load
  - *recover
  - traffic: *service
    optional: true
    name: later-users
  - wait: [2s, 12s]
  - fault: kill-node
    target: nodes
    selector: *workers
    worst: kubernetes.io/hostname
    name: died
    phase: fault
    note: A node loses power.
  - <<: *recover
    name: replaced
    phase: recovery
    note: All workloads have their pods again.
  - wait: 5s
    name: death-over
  - until: { traffic: later-users, is: succeeding }
    within: 20s
    optional: true
    name: rerouted
  - stop: later-users
  - stop: died
  - &nodes
    run: wait nodes --all --for=condition=Ready --timeout=2m
  - wait: 10s
    note: the node has lost its taints by now

  - stop: loaded
  - *load
  - *recover
  - wait: [2s, 12s]
  - fault: kill-node
    target: nodes
    worst: topology.kubernetes.io/zone
    name: zone-lost
    phase: fault
    note: All nodes of a zone lose power.
  - <<: *recover
    name: zone-replaced
    phase: recovery
    note: All workloads have their pods again.
  - wait: 5s
    name: zone-over
  - stop: zone-lost
    phase: cleanup
  - *nodes
  - stop: loaded
  - run: uncordon node-1
expect:
  - name: drain takes
    from: draining
    to: drained
  - name: 'drain: errors end'
    from: draining
    to: served
  - name: 'death: errors end'
    from: died
    to: rerouted
  - name: 'death: failed until then'
    measure: errorRate
    of: later-users
    from: died
    to: rerouted
  - name: 'death: pods are back'
    from: died
    to: replaced
  - name: 'zone: pods are back'
    from: zone-lost
    to: zone-replaced
  - name: 'drain: longest without a pod'
    measure: workloads
    from: draining
    to: drain-over
  - name: 'death: longest without a pod'
    measure: workloads
    from: died
    to: death-over
  - name: 'zone: longest without a pod'
    measure: workloads
    from: zone-lost
    to: zone-over
  - name: all pods are ready at first
    from: begun
    to: started
    atMost: 1h
