title: A follower is cut off, and comes back
learn: |
  A member that hears from nobody wants to elect a leader. If it raised its term each time, it would come back with a higher
  one than all others and depose a leader that is well. So it asks first whether it could win (pre-vote), nobody answers, and
  its term stays. When it returns, nothing happens: that is the point.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: cut
    target: [store-follower, store]
    for: 60s
    as: cut
    note: one follower hears from nobody; the other two go on
  - until: { writes: acknowledged }
  - wait: 5s
    note: several election timeouts
  - mend: cut
    as: back
  - wait: 3s
    as: later
  - holds: { event: '^store.*: (candidate|leader) in term', happened: false }
    for: 100ms
    note: nobody began a new term
expect:
  - what: longest time without an acknowledged write while it is away
    measure: pause
    from: cut
    to: back
    atMost: 1s
    upstream: none; two of three are a majority
    source: https://etcd.io/docs/v3.5/op-guide/failures/
  - what: the same after its return
    measure: pause
    from: back
    to: later
    atMost: 1s
    upstream: with pre-vote a returning member disturbs nobody
    source: https://etcd.io/docs/v3.5/op-guide/configuration/
