title: One-way cuts, with and without pre-vote and check-quorum
learn: |
  Networks also fail in one direction only. A leader that nobody hears is soon replaced. Worse is one that is heard, but hears nobody:
  its heartbeats keep the others from electing, and it can commit nothing. Check-quorum makes it step down. And a follower that hears
  nobody wants an election again and again; pre-vote keeps it from raising its term, with which it would depose a healthy leader on its
  return. Here each happens with its safeguard and without. No acknowledged write is lost either way: what they guard is availability.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: cut
    target: [store-leader, store-followers]
    oneWay: true
    for: 60s
    as: mute
    note: the leader hears everybody, but is heard by nobody
  - until: { leader: store, other: true }
  - until: { writes: acknowledged }
    as: replaced
  - mend: mute
  - until: &one-term { run: store status, says: 'er +\d+ +(\d+) .*(\n.*er +\d+ +\1 .*){2}' }
    note: all three are in one term

  - fault: cut
    target: [store-followers, store-leader]
    oneWay: true
    for: 60s
    as: deaf
    note: with check-quorum; the leader is heard, but hears nobody
  - until: { leader: store, other: true }
  - until: { writes: acknowledged }
    as: resigned
  - mend: deaf
  - until: *one-term

  - &remember-term { run: store status, says: 'leader +\d+ +(\d+)', remember: term }
  - fault: cut
    target: [store-follower, store]
    for: 60s
    as: away
    note: with pre-vote
  - wait: 6s
  - mend: away
  - wait: 2s
  - run: store status
    says: (er +\d+ +{{term}} [^]*){3}
    note: nobody's term has changed

  - run: up --etcd-arg pre-vote=false
  - until: { writes: acknowledged }
  - until: *one-term
  - *remember-term
  - fault: cut
    target: [store-follower, store]
    for: 60s
    as: away-again
    note: without pre-vote
  - wait: 6s
  - run: store status
    says: follower +\d+ +(?!{{term}} )\d
    note: all alone, it has opened term after term
  - run: store status
    says: leader +\d+ +{{term}}\b
    note: the leader is well
  - mend: away-again
  - until: *one-term
  - until: { leader: store }
  - run: store status
    says: leader +\d+ +(?!{{term}} )\d
    note: it was deposed all the same, and there had to be an election

  - run: up --etcd-arg pre-vote- --etcd-arg check-quorum=false
  - until: { writes: acknowledged }
  - until: *one-term
  - fault: cut
    target: [store-followers, store-leader]
    oneWay: true
    for: 60s
    as: deaf-again
    note: without check-quorum
  - until: { writes: stopped }
  - holds: { writes: stopped }
    for: 10s
    note: although two of three members are well and hear each other
  - mend: deaf-again
  - until: { writes: acknowledged }
    as: heard
  - run: up --etcd-arg check-quorum-
expect:
  - what: longest time without an acknowledged write when the leader is not heard
    measure: pause
    from: mute
    to: replaced
    atMost: 8s
    upstream: the majority elects after an election timeout, 1 to 2 s
    source: https://etcd.io/docs/v3.5/op-guide/failures/
  - what: longest time without one when the leader hears nobody, with check-quorum
    measure: pause
    from: deaf
    to: resigned
    atMost: 10s
    upstream: it steps down within two election timeouts, then the others elect
    source: https://pkg.go.dev/go.etcd.io/raft/v3#Config
  - what: longest time without one when the leader hears nobody, without check-quorum
    measure: pause
    from: deaf-again
    to: heard
    atLeast: 11s
    upstream: as long as the cut lasts, which is why etcd always has it on
    source: https://pkg.go.dev/go.etcd.io/raft/v3#Config
