# An experiment of the failure lab. Change it, and see what else the cluster survives.
#   wherry lab run examples/experiment.yaml --simulate
title: The store's leader freezes
description: |
  A frozen leader keeps its connections open, so its followers notice only that its heartbeats stop.
cluster: { stores: 3 }
steps:
  - wait: 2s
  - fault: pause
    target: store-leader
    for: 20s
    name: frozen
  - until: { leader: store, changed: true }
    name: elected
  - until: { writes: acknowledged }
  - stop: frozen
  - wait: 2s
expect:
  - name: time until another member leads
    from: frozen
    to: elected
    atMost: 5s
