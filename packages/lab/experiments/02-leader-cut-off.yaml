title: The store's leader is cut off with a minority
learn: |
  The leader keeps running but is partitioned from its followers. It cannot commit without a quorum, and steps down when
  it notices. The other two members elect a new leader and continue. When the partition heals, the old leader's
  uncommitted entries are discarded; none of them was acknowledged.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: cut
    target: [store-leader, store-followers]
    for: 60s
    as: cut
  - until: { leader: store, other: true }
    as: elected
  - until: { writes: acknowledged }
    as: written
  - wait: 3s
    as: later
  - mend: cut
    note: the old leader sees the new term and becomes a follower
  - until: { writes: acknowledged }
expect:
  - what: longest time without an acknowledged write
    measure: pause
    from: cut
    to: later
    atMost: 8s
    upstream: the majority elects after an election timeout, 1 to 2 s; clients of the old leader wait for their own timeouts
    source: https://etcd.io/docs/v3.5/op-guide/failures/
