title: A PodDisruptionBudget blocks a drain
summary: >-
  A drain timed out, because a PodDisruptionBudget required every pod and so no eviction was allowed. It succeeded once
  the budget allowed one.
description: |
  A drain evicts each pod of a node, and the API server refuses an eviction while a PodDisruptionBudget allows no
  disruption. Here the budget requires all pods, so the drain times out. Once the budget allows one disruption, the
  drain succeeds.
cluster: { nodes: 2 }
steps:
  - run: create deployment lab-budget --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-budget, ready: 2 }
    within: 90s
  - run: create poddisruptionbudget lab-budget --selector app=lab-budget --min-available 2
  - wait: 2s
    phase: setup
    note: A PodDisruptionBudget requires both pods of a Deployment.
  - run: drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=5s
    fails: true
    matches: disruption budget
    phase: fault
    note: A drain of node-1 begins. Its eviction is refused with 429 until it times out.
  - run: uncordon node-1
  - run: >-
      patch poddisruptionbudget lab-budget --type merge -p '{"spec":{"minAvailable":1}}'
    phase: recovery
    note: An operator lets the budget allow one disruption.
  - run: drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=60s
    name: drained
  - until: { pods: app=lab-budget, ready: 2, notOnNode: node-1 }
    name: moved
    phase: recovery
    note: The drain has succeeded, and both pods run elsewhere.
  - run: uncordon node-1
    phase: cleanup
  - run: delete deployment,poddisruptionbudget lab-budget
expect:
  - name: from the end of the drain until both pods are ready elsewhere
    from: drained
    to: moved
    atMost: 45s
    upstream: replacements start as soon as pods are evicted
    source: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
