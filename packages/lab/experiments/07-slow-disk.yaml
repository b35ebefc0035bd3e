title: The store's disks become slow
summary: >-
  The store's disks became slower in three steps. Every write waits for them, so at three seconds the members lost their
  leader, and the scheduler could not renew its Lease and exited.
description: |
  Every write waits for an fsync on a quorum of disks, so it takes at least as long as they do: here 10 ms, 100 ms, then
  three seconds. Heartbeats wait for the same disks, so at last the members lose their leader, and elect again and again.

  Anything that must write before a deadline suffers. When no write gets through within the renew deadline of its Lease,
  a healthy scheduler exits. Give the store a fast disk of its own.
cluster: { stores: 3 }
steps:
  - until: { leader: scheduler }
  - wait: [1s, 2s]
  - fault: slow-disk
    target: store
    delay: 10ms
    for: 5m
    name: slow
  - assert: { leader: store, changed: false }
    for: 6s
    name: slow-measured
  - stop: slow
  - fault: slow-disk
    target: store
    delay: 100ms
    for: 5m
    name: slower
  - assert: { leader: store, changed: false }
    for: 6s
    name: slower-measured
  - stop: slower
  - until: { writes: acknowledged }
  - fault: slow-disk
    target: store
    delay: 3s
    for: 5m
    name: slowest
  - until: { event: '^store.*: (preCandidate|candidate) in term', logged: true }
    name: campaigned
    note: a member has missed the heartbeats
  - until: { fact: scheduler exited }
    name: resigned
  - stop: slowest
  - until: { writes: acknowledged }
  - until: { fact: scheduler was restarted }
  - until: { leader: scheduler }
expect:
  - name: longest time without an acknowledged write, at 10 ms for each sync
    measure: writeGap
    from: slow
    to: slow-measured
    atLeast: 10ms
    atMost: 2s
    upstream: a sync should take less than 10 ms
    source: https://etcd.io/docs/v3.5/faq/
  - name: longest time without an acknowledged write, at 100 ms for each sync
    measure: writeGap
    from: slower
    to: slower-measured
    atLeast: 100ms
    atMost: 2s
    upstream: write latency follows the disk's
    source: https://etcd.io/docs/v3.5/faq/
  - name: until a member starts an election, at 3 s for each sync
    from: slowest
    to: campaigned
    atMost: 10s
    upstream: missed heartbeats, timeouts, and the loss of the leader
    source: https://etcd.io/docs/v3.5/faq/
  - name: until the scheduler exits
    from: slowest
    to: resigned
    atLeast: { upstream: 8s, fast: 1s }
    atMost: 30s
    upstream: after the renew deadline of 10 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-scheduler/
