title: How does your Service do when a node is drained, or dies?
summary: >-
  A node with a pod of the Service {{service}} was drained. Then the manifests were applied anew, and such a node lost power.
description: |
  This applies your manifests, and sends twenty requests a second for "/" to the first port of one of their Services. Its
  pods must belong to Deployments or StatefulSets. Requests enter at node-1, which stands for a load balancer and gets no pods.

  A value that does not come in time is an answer too: a PodDisruptionBudget can block the drain, and a StatefulSet's pod on a dead node is not replaced.
  In a simulation only some images answer requests. With any other, only the times of the drain and of the pods are measured.

  wherry lab run own-service --simulate --set manifests=app.yaml --set service=web --seeds 5
parameters:
  manifests: examples/echo.yaml # a file or a folder; list several to compare them
  service: echo
  namespace: default # that of the manifests
  nodes: 3 # with node-1
  toleration: { upstream: 300, fast: 2 } # the seconds for which a pod stays on a dead node, unless it says otherwise
cluster:
  nodes: '{{nodes}}'
  failures: upstream
  kubeApiserverArg: ['default-unreachable-toleration-seconds={{toleration}}']
steps:
  - run: cordon node-1
  - &apply
    run: apply -f {{manifests}}
  - &expose
    run: >-
      patch service {{service}} -n {{namespace}} -p '{"spec":{"type":"NodePort"}}'
  # No line has a READY such as 2/3.
  - until: &whole { run: 'get deployments,statefulsets -n {{namespace}}', matches: '^(?![^]*\s(\d+)/(?!\1\s))[^]*\s\d+/\d' }
    within: 5m
  - traffic: '{{namespace}}/{{service}}'
    name: users
  - until: { traffic: users, is: succeeding }
    within: 20s
    optional: true
  - run: &nodes get endpointslices -n {{namespace}} -l kubernetes.io/service-name={{service}} -o jsonpath={..nodeName}
    matches: &worker node-(?!1\b)\d+
    saveAs: drained
  - wait: [1s, 2s]
    name: draining
    phase: setup
    note: The Service {{service}} has all its pods, and users send requests to it.

  - run: drain {{drained}} --ignore-daemonsets --delete-emptydir-data --force --timeout=2m
    optional: true
    name: drained
    phase: fault
    note: A node with one of its pods is drained.
  - until: *whole
    within: 2m
    optional: true
  - wait: 5s
    note: requests that hang have timed out by now
  - until: { traffic: users, is: succeeding }
    within: 20s
    optional: true
    name: served
  - stop: users
  - run: uncordon {{drained}}

  # The drain has left the pods on fewer nodes.
  - run: delete -f {{manifests}} --cascade=foreground --timeout=5m
  - *apply
  - *expose
  - until: *whole
    within: 5m
  - traffic: '{{namespace}}/{{service}}'
    name: later-users
  - until: { traffic: later-users, is: succeeding }
    within: 20s
    optional: true
  - run: *nodes
    matches: *worker
    saveAs: dead
  - wait: [1s, 11s]

  - fault: kill-node
    target: '{{dead}}'
    name: died
    phase: fault
    note: A node with one of its pods loses power.
  - run: wait node/{{dead}} --for=condition=Ready=Unknown --timeout=2m
  - wait: 5s
  - until: *whole
    within: 10m
    optional: true
    name: replaced
    phase: recovery
    note: All pods are ready again.
  - wait: 5s
  - until: { traffic: later-users, is: succeeding }
    within: 20s
    optional: true
    name: rerouted
  - stop: later-users
    phase: cleanup
  - stop: died
  - run: delete -f {{manifests}} --wait=false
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
