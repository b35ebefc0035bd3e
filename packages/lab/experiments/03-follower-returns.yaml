title: A follower is cut off, and comes back
summary: >-
  One follower of the store was cut off, and requests that the API server sent to it hung. Its return caused no
  election, because pre-vote had kept it from raising its term.
description: |
  A partitioned follower times out and tries to start an election. If it incremented its term each time, it would rejoin
  with the highest term and depose a healthy leader. With pre-vote it first asks whether it could win, gets no replies,
  and keeps its term. Its return therefore causes no election.

  Its absence is not harmless, though. The API server sends requests to all members in turn, and those that go to this
  one wait there. The writes that it still forwards to the leader are lost, and fail after 7 s.
parameters:
  outage: 8s # how long the follower is cut off, up to 3m
  preVote: true
assumesDefaults: true
cluster:
  stores: 3
  etcdArg: ['pre-vote={{preVote}}']
steps:
  - wait: [1s, 2s]
  - fault: partition
    target: [store-follower, store]
    for: 3m
    name: cut
    note: One follower is cut off. The other two members have a quorum.
  - wait: '{{outage}}'
    note: Its election timeout runs out again and again, but nobody answers its pre-vote.
  - stop: cut
    name: back
    note: The network is repaired.
  - wait: 1s
  - until: { writes: acknowledged }
    name: later
    note: A second after the repair, writes succeed.
  - assert: { event: '^store.*: (candidate|leader) in term', logged: false }
    assumesDefaults: true
    for: 3s
    phase: recovery
    note: No member starts a new term.
expect:
  - name: writes that fail
    measure: errorRate
    from: cut
    to: later
    atLeast: 0.5%
  - name: longest time without an acknowledged write
    measure: writeGap
    from: cut
    to: later
    atMost: 15s
    upstream: the cluster goes on, but requests to the failed member are lost
    source: https://etcd.io/docs/v3.5/op-guide/failures/
