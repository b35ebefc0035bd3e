title: The control plane loses power while the store's disk is slow
summary: >-
  The store and the API server lost power during slow writes. No acknowledged write was lost, because the store answers
  only after fsync.
description: |
  The store acknowledges a write only after fsync has returned. On a slow disk clients therefore wait, and when the
  power fails, the writes that had not reached the disk are exactly those without an answer.

  With --bug ack-before-fsync the clients do not wait, and the same failure loses acknowledged writes. Only the
  simulation can take a machine's power; the experiment store-crash runs on real processes.
steps:
  - wait: [1s, 2s]
  - fault: slow-disk
    target: store
    delay: 200ms
    for: 60s
    name: slow
  - wait: 2s
  - fault: power-loss
    target: store,apiserver
    for: 60s
    name: killed
  - stop: slow
  - stop: killed
    name: restarted
  - until: { writes: acknowledged }
    name: written
expect:
  - name: from the restart until the next write
    from: restarted
    to: written
    atMost: 60s
    upstream: a restarted member recovers from its log, and loses no committed write
    source: https://etcd.io/docs/v3.5/op-guide/failures/
