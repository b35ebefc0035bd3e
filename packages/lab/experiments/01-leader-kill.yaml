title: The store's leader dies
summary: >-
  The leader of the store (etcd's role) was killed. The other two members elected a new one, but writes that were on
  their way to the dead leader had to time out first. No acknowledged write was lost.
description: |
  All writes to a three-member store go through its leader. When the leader dies, the other two members still have a
  quorum and elect a new one. No acknowledged write is lost, because a write is acknowledged only once a quorum has it
  on disk.

  The followers notice only by their election timeout, after a second or two. Until then they forward writes to the dead
  leader. Nothing tells them that those are lost, so each fails after 7 s with "etcdserver: request timed out".
parameters:
  stores: 3 # or 5, or 7
  electionTimeout: 1000 # in milliseconds, at least 500
assumesDefaults: true
cluster:
  stores: '{{stores}}'
  etcdArg: ['election-timeout={{electionTimeout}}']
steps:
  - wait: [1s, 2s]
  - fault: kill
    target: store-leader
    for: 3m
    name: killed
    note: The leader is killed. The followers get no more heartbeats, so their election timeouts run out.
  - until: { leader: store, changed: true }
    name: elected
    note: Another member has won the election, and leads in a new term.
  - until: { writes: acknowledged }
    name: written
    note: Writes succeed again. Those that went to the dead leader had to wait for their timeout.
  - wait: 2s
  - until: { writes: acknowledged }
    name: later
  - stop: killed
    note: The old leader is started again. It comes back as a follower, and catches up.
  - until: { run: store status, matches: '(\nstore-\d +\S+ +(leader|follower) .*){{{stores}}}' }
  - until: { writes: acknowledged }
expect:
  - name: until another member leads
    from: killed
    to: elected
    atLeast: 800ms
    atMost: 6s
    upstream: a new leader after an election timeout, 1 to 2 s
    source: https://etcd.io/docs/v3.5/op-guide/failures/
  - name: longest time without an acknowledged write
    measure: writeGap
    from: killed
    to: later
    atLeast: 800ms
    atMost: 12s
    upstream: writes that were sent to the old leader time out, after 7 s
    source: https://etcd.io/docs/v3.5/op-guide/failures/
