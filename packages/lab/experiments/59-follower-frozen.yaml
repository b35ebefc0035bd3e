title: One follower of three freezes
summary: >-
  One follower of the store froze. The quorum held, and yet the API hung, because the API server kept sending a third of
  its requests to that member.
description: |
  Raft needs only two of three members, so the leader stays and goes on committing. But the API server sends its requests to
  all members in turn, and the frozen one's connection stays open. A third of all requests hang, and soon every client
  that waits for its answers is stuck. The scheduler and the controller-manager may lose their Leases meanwhile.

  Only gRPC's keepalive ends it: a ping after 30 s of silence, and 10 s for the answer. A killed follower does less harm.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: pause
    target: store-follower
    for: 5m
    name: frozen
    note: SIGSTOP, like a machine that swaps or a disk that hangs
  - wait: 45s
    note: the API server drops the member after 40 s
  - until: { writes: acknowledged }
    name: dropped
  - assert: { leader: store, changed: false }
  - stop: frozen
  - until: { leader: scheduler }
    within: 120s
  - until: { leader: controller-manager }
    within: 120s
expect:
  - name: longest time without an acknowledged write
    measure: writeGap
    from: frozen
    to: dropped
    atLeast: 20s
    atMost: 45s
