title: A store member restarts right after it has voted
learn: |
  A member votes once in a term, and writes its vote to disk before it answers. Here a member votes, and dies before it
  hears from the winner. After its restart another member, which missed the election, asks for its vote in the same term.
  It refuses, and the next leader has a higher term.

  With --bug forget-vote it votes again, and the term has two leaders.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: clock
    target: store
    rate: 0.02
    for: 3m
    as: slow
    note: no election times out while the messages are delayed
  - fault: delay
    target: [store-follower, store-followers]
    delay: 3s
    for: 3m
    as: delayed
  - fault: cut
    target: [store-leader, store-followers]
    for: 3m
    as: cut
  - wait: 1s
    note: the leader's log grows longer than the others, so that later only it can win
  - fault: pause
    target: apiserver
    for: 3m
    as: quiet
  - fault: kill
    target: store-leader
    for: 3m
    as: absent
    note: this member misses the election
  - mend: cut
  - until: { leader: store, other: true }
    within: 60s
  - fault: kill
    target: store-follower
    for: 3m
    as: voter
    note: it has voted, and the winner's first entry is still on its way
  - fault: kill
    target: store-leader
    for: 3m
    as: winner
  - mend: delayed
  - mend: slow
  - mend: quiet
  - mend: voter
  - mend: absent
    as: back
  - until: { leader: store }
    as: led
  - mend: winner
  - until: { writes: acknowledged }
expect:
  - what: until the two restarted members have a leader
    from: back
    to: led
    atMost: 15s
    upstream: once a majority is back, it elects a leader
    source: https://etcd.io/docs/v3.5/op-guide/failures/
