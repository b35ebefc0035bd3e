title: The only store member is down for a quarter of a minute
summary: >-
  The only member of the store was killed. Requests hung instead of failing, and the scheduler and the
  controller-manager exited, because they could not renew their Leases.
description: |
  Without its store the API server refuses nothing. Requests wait, and keep their seats, until the store is back or their
  own time is over: 34 s for a write. So the symptom is a hang, and no error names the store.

  The scheduler and the controller-manager cannot wait that long for their Leases, and exit. When the store is back, the
  API server finds it only at its next attempt to connect, and those are further and further apart.
steps:
  - wait: [1s, 2s]
  - fault: kill
    target: store
    for: 5m
    name: killed
  - until: { fact: scheduler exited }
  - until: { fact: controller-manager exited }
  - stop: killed
    name: back
  - until: { writes: acknowledged }
    name: written
  - assert: { fact: a write got 503, seen: false }
    note: the writes of the outage have waited, and succeed now
  - until: { fact: scheduler listed again }
    within: 120s
  - until: { fact: controller-manager listed again }
    within: 120s
expect:
  - name: longest time without an acknowledged write
    measure: writeGap
    from: killed
    to: written
    atLeast: 10s
    atMost: 50s
    upstream: while etcd is down, the cluster cannot change its state
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
