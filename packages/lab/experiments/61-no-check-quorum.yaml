title: Without check-quorum, a leader that cannot receive stops all writes
summary: >-
  The store's leader could send but not receive, and check-quorum was off. It committed nothing, and its heartbeats
  prevented an election, so all writes stopped.
description: |
  The leader's heartbeats still arrive, so no follower starts an election. Their answers do not, so it commits nothing.
  With check-quorum it would step down after an election timeout or two. etcd has no flag to turn that off, and this is why.

  The answers are held back above TCP, as by a proxy that hangs. A one-way partition would also lose TCP's
  acknowledgements, and so stop the heartbeats.
cluster: { stores: 3 }
steps:
  - run: up --etcd-arg check-quorum=false
  - until: { writes: acknowledged }
  - until: { run: store status, matches: 'er +\d+ +(\d+) .*(\n.*er +\d+ +\1 .*){2}' }
    phase: setup
    note: The store runs without check-quorum.
  - fault: delay
    target: [store-followers, store-leader]
    delay: 3m
    oneWay: true
    for: 3m
    name: deaf
  - until: { writes: stopped }
  - assert: { writes: stopped }
    for: 10s
    phase: impact
    note: Writes stay stopped, although two of three members are healthy and connected.
  - stop: deaf
  - until: { writes: acknowledged }
    name: heard
  - run: up --etcd-arg check-quorum-
    phase: cleanup
expect:
  - name: longest time without an acknowledged write
    measure: writeGap
    from: deaf
    to: heard
    atLeast: 11s
    upstream: as long as the cut lasts, which is why etcd always has it on
    source: https://pkg.go.dev/go.etcd.io/raft/v3#Config
