title: One-way cuts, with and without pre-vote
summary: >-
  Links between the store's members failed in one direction. A leader that could not send, or not receive, was replaced.
  A returning follower deposed a healthy leader only when pre-vote was off.
description: |
  Networks can fail in one direction only. A leader that cannot send is soon replaced. So is one that cannot receive:
  check-quorum makes it step down, and without acknowledgements TCP soon stops sending its heartbeats. The experiment
  no-check-quorum shows a leader whose heartbeats go on. A follower that is cut off keeps starting elections; pre-vote
  stops it from raising its term and deposing a healthy leader when it returns. No acknowledged write is lost either
  way: both safeguards protect availability.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: partition
    target: [store-leader, store-followers]
    oneWay: true
    for: 3m
    name: mute
    note: the leader can receive but not send
  - until: { leader: store, changed: true }
  - stop: mute
  - until: { writes: acknowledged }
    name: replaced
  - until: &one-term { run: store status, matches: 'er +\d+ +(\d+) .*(\n.*er +\d+ +\1 .*){2}' }
    note: all three are in one term
  - wait: 7s
    note: every write that was lost has timed out

  - fault: partition
    target: [store-followers, store-leader]
    oneWay: true
    for: 3m
    name: deaf
    note: with check-quorum; the leader can send but not receive
  - until: { leader: store, changed: true }
  - stop: deaf
  - until: { writes: acknowledged }
    name: resigned
  - until: *one-term
  - wait: 7s

  - &remember-term { run: store status, matches: 'leader +\d+ +(\d+)', saveAs: term }
  - fault: partition
    target: [store-follower, store]
    for: 3m
    name: away
    note: with pre-vote
  - wait: 6s
  - stop: away
  - wait: 2s
  - run: store status
    matches: (er +\d+ +{{term}} [^]*){3}
    phase: impact
    note: With pre-vote, no member's term has changed.

  - run: up --etcd-arg pre-vote=false
  - until: { writes: acknowledged }
  - until: *one-term
  - *remember-term
  - fault: partition
    target: [store-follower, store]
    for: 3m
    name: away-again
    note: without pre-vote
  - wait: 6s
  - run: store status
    matches: leader +\d+ +{{term}}\b
    note: the leader is healthy, while the partitioned follower keeps raising its term
  - stop: away-again
  - wait: 10s
    note: its connections come back, and the leader learns of the higher term
  - until: *one-term
  - run: store status
    matches: leader +\d+ +(?!{{term}} )\d
    phase: impact
    note: Without pre-vote, the follower's return has deposed the leader.
  - until: { writes: acknowledged }
  - run: up --etcd-arg pre-vote-
    phase: cleanup
  - until: { writes: acknowledged }
expect:
  - name: longest time without an acknowledged write when the leader cannot send
    measure: writeGap
    from: mute
    to: replaced
    atMost: 16s
    upstream: the majority elects after an election timeout, 1 to 2 s; writes that were sent to the old leader time out
    source: https://etcd.io/docs/v3.5/op-guide/failures/
  - name: longest time without one when the leader cannot receive, with check-quorum
    measure: writeGap
    from: deaf
    to: resigned
    atMost: 18s
    upstream: it steps down within two election timeouts, then the others elect
    source: https://pkg.go.dev/go.etcd.io/raft/v3#Config
