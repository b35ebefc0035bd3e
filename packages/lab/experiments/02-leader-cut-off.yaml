title: The store's leader is cut off with a minority
summary: >-
  The store's leader was cut off from its two followers. Alone it could commit nothing, so requests that reached it
  hung, while the other two elected a new leader.
description: |
  The leader keeps running but is partitioned from its followers. It cannot commit without a quorum, and steps down when
  it notices. The other two members elect a new leader and continue. When the partition heals, the old leader's
  uncommitted entries are discarded; none of them was acknowledged.

  The API server still reaches all three members, and uses them in turn. So a third of its requests go on waiting at the
  old leader, 7 s each, for as long as the partition lasts.
parameters:
  stores: 3 # or 5, or 7
  electionTimeout: 1000 # in milliseconds, at least 500
assumesDefaults: true
cluster:
  stores: '{{stores}}'
  etcdArg: ['election-timeout={{electionTimeout}}']
steps:
  - wait: [1s, 2s]
  - fault: partition
    target: [store-leader, store-followers]
    for: 3m
    name: cut
    note: The leader is cut off from its followers. It cannot commit, and their election timeouts run out.
  - until: { leader: store, changed: true }
    name: elected
    note: The followers have elected one of themselves, in a new term.
  - until: { writes: acknowledged }
    name: written
    note: Writes succeed again. Those that the old leader could not commit had to wait for their timeout.
  - stop: cut
    note: The network is repaired.
  - until: { run: store status, matches: 'er +\d+ +(\d+) .*(\n.*er +\d+ +\1 .*){2}' }
    note: The old leader has seen the new term, and follows. All three are in one term.
  - until: { writes: acknowledged }
  - wait: 3s
expect:
  - name: until another member leads
    from: cut
    to: elected
    atMost: 6s
    upstream: the majority elects after an election timeout, 1 to 2 s
    source: https://etcd.io/docs/v3.5/op-guide/failures/
  - name: longest time without an acknowledged write
    measure: writeGap
    from: cut
    to: written
    atLeast: 800ms
    atMost: 16s
    upstream: writes that were sent to the old leader time out, after 7 s
    source: https://etcd.io/docs/v3.5/op-guide/failures/
