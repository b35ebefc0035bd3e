title: A store member restarts right after it has voted
summary: >-
  A member of the store restarted just after it had voted. Its vote was on disk, so it did not vote again in that term,
  and no term had two leaders.
description: |
  A member votes once in a term, and writes its vote to disk before it answers. Here a member votes, and dies before it
  hears from the winner. After its restart another member, which missed the election, asks for its vote in the same term.
  It refuses, and the next leader has a higher term.

  With --bug forget-vote it votes again, and the term has two leaders.

  The order of these events cannot be left to random election timeouts. So the clocks are slowed down, and the mitigation
  early-election starts each election when a member dies or returns.
cluster: { stores: 3, mitigations: [early-election] }
steps:
  - wait: [1s, 2s]
  - fault: clock
    target: store
    rate: 0.02
    for: 3m
    name: slow
    note: no election times out while the messages are delayed
  - fault: delay
    target: [store-follower, store-followers]
    delay: 3s
    for: 3m
    name: delayed
  - fault: partition
    target: [store-leader, store-followers]
    for: 3m
    name: cut
  - wait: 1s
    note: the leader's log grows longer than the others, so that later only it can win
  - fault: pause
    target: apiserver
    for: 3m
    name: quiet
  - fault: kill
    target: store-leader
    for: 3m
    name: absent
    note: this member misses the election
  - stop: cut
  - until: { leader: store, changed: true }
    within: 60s
  - fault: kill
    target: store-follower
    for: 3m
    name: voter
    note: it has voted, and the winner's first entry is still on its way
  - fault: kill
    target: store-leader
    for: 3m
    name: winner
  - stop: delayed
  - stop: slow
  - stop: quiet
  - stop: voter
  - stop: absent
    name: back
  - until: { leader: store }
    name: led
  - stop: winner
  - until: { writes: acknowledged }
expect:
  - name: until the two restarted members have a leader
    from: back
    to: led
    atMost: 15s
    upstream: once a majority is back, it elects a leader
    source: https://etcd.io/docs/v3.5/op-guide/failures/
