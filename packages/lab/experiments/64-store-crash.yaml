title: The store and the API server crash while the disk is slow
summary: >-
  The store and the API server were killed during slow writes. No acknowledged write was lost, because the store answers
  only after fsync.
description: |
  The store acknowledges a write only after fsync has returned. On a slow disk clients therefore wait, and when the store
  dies, the writes that had not reached the disk are exactly those without an answer.

  With --bug ack-before-fsync the clients do not wait, and the same crash loses acknowledged writes. A crash spares
  what the kernel has not written yet; the experiment power-loss, which needs the simulation, takes that too.
steps:
  - wait: [1s, 2s]
  - fault: slow-disk
    target: store
    delay: 200ms
    for: 60s
    name: slow
  - wait: 2s
  - fault: kill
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
