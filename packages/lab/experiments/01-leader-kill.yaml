title: The store's leader dies
description: |
  All writes to a three-member store go through its leader. When the leader dies, the other two members still have a
  quorum and elect a new one. No acknowledged write is lost, because a write is acknowledged only once a quorum has it
  on disk.

  etcd's followers wait for an election timeout. Wherry's see the leader's connection close and start an election
  immediately.

  In the second half a member that has missed writes is the first to ask for votes. It must not win.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: kill
    target: store-leader
    for: 60s
    name: killed
    note: kill -9, as a crash would
  - until: { writes: acknowledged }
    name: written
  - until: { leader: store, changed: true }
  - wait: 1s
    name: later
  - stop: killed
    note: it comes back as a follower and catches up
  - until: { writes: acknowledged }
  - wait: 1s
  - fault: kill
    target: store-follower
    for: 3m
    name: behind
    note: this member misses the next writes
  - wait: 1s
  - fault: kill
    target: store
    for: 3m
    name: others
  - stop: behind
    note: it is back first, and asks for votes again and again
  - wait: 2s
  - stop: others
    note: they refuse it their votes, because its log is shorter than theirs
  - until: { writes: acknowledged }
expect:
  - name: longest time without an acknowledged write
    measure: writeGap
    from: killed
    to: later
    atMost: 2s
    upstream: a new leader after an election timeout, 1 to 2 s
    source: https://etcd.io/docs/v3.5/op-guide/failures/
