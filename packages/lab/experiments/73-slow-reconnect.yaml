title: The API is back, but the controllers are not
summary: >-
  The API server was away for about a minute. The controllers returned much later, because their informers had backed
  off.
description: |
  While the API server is away, informers back off until they wait 30 to 60 seconds between attempts. When it is back,
  their next watch gets 410, and they wait as long again before they list. Until then controllers work from stale caches.

  One of those caches has the nodes' Leases, whose grace period has run on during the outage. The controller-manager reads
  a Lease from the server before it marks a node, so a node is safe once its kubelet has renewed that. `stale-leases` shows
  this by itself. Leader election is off here: with it, the manager would exit, but it would back off as well.
cluster: { hollowNodes: 1 }
steps:
  - run: up --kube-controller-manager-arg leader-elect=false
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-before } }
  - until: { object: serviceaccounts/lab-before/default, exists: true }
    note: the controllers are at work
  - wait: 10s
    phase: setup
    note: The controller-manager runs without leader election.
  - fault: kill
    target: apiserver
    for: 180s
    name: away
  - wait: 55s
  - stop: away
  - until: { writes: acknowledged }
    name: back
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-after } }
  - until: { object: serviceaccounts/lab-after/default, exists: true }
    within: 180s
    name: reconciled
    phase: recovery
    note: A controller has seen the new namespace.
  - until: { fact: controller-manager listed again, since: away }
    within: 120s
  - until: { fact: scheduler listed again, since: away }
    within: 120s
  - run: up --kube-controller-manager-arg leader-elect-
    phase: cleanup
  - until: { node: hollow-node-1, ready: true }
    within: 120s
  - delete: namespaces/lab-before
  - delete: namespaces/lab-after
expect:
  - name: from the API's return until a controller acts on a new object
    from: back
    to: reconciled
    atLeast: 20s
    atMost: 130s
    upstream: a reflector backs off from 0.8 s to between 30 and 60 s
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/client-go/tools/cache/reflector.go
