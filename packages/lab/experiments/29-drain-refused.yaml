title: A PodDisruptionBudget blocks a drain
description: |
  A drain evicts each pod of a node, and the API server refuses an eviction while a PodDisruptionBudget allows no
  disruption. Here the budget requires all pods, so the drain times out. Once the budget allows one disruption, the
  drain succeeds.
cluster: { nodes: 2, failures: upstream }
steps:
  - run: create deployment lab-budget --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-budget, ready: 2 }
    within: 90s
  - run: create poddisruptionbudget lab-budget --selector app=lab-budget --min-available 2
  - wait: 2s
  - run: drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=5s
    fails: true
    matches: disruption budget
    note: "429: cannot evict pod as it would violate the pod's disruption budget"
  - run: uncordon node-1
  - run: >-
      patch poddisruptionbudget lab-budget --type merge -p '{"spec":{"minAvailable":1}}'
  - run: drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=60s
    name: drained
  - until: { pods: app=lab-budget, ready: 2, notOnNode: node-1 }
    name: moved
  - run: uncordon node-1
  - run: delete deployment,poddisruptionbudget lab-budget
expect:
  - name: from the end of the drain until both pods are ready elsewhere
    from: drained
    to: moved
    atMost: 45s
    upstream: replacements start as soon as pods are evicted
    source: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
