title: A store member is replaced
summary: >-
  A member of the store was lost. The other two kept the quorum, and a new member joined without a vote until it had
  caught up.
description: |
  One of three members is lost with its disk. The other two have a quorum but cannot tolerate another failure. The new
  member joins as a learner: it receives the data without a vote, so it does not count towards the quorum while it is
  behind. It is promoted once it has caught up.
cluster: { stores: 3 }
steps:
  - run: store move-leader store-1
    note: the member that is lost is a follower
  - run: store member list
    matches: store-3 .*?(https://\S+)
    saveAs: url
  - fault: pause
    target: store-3
    for: 1m
    name: lost
    note: its machine hangs before it dies, so the writes that were sent to it fail
  - wait: 1s
  - run: daemon kill store-3
  - stop: lost
  - until: { run: store member remove store-3, matches: voter }
    phase: reaction
    note: An operator has removed the lost member.
  - until: { run: 'store member add {{url}} --learner', matches: daemon start }
  - run: daemon start store-3
    name: started
  - until: { run: store member promote store-3, matches: 'store-3 +started +voter' }
    name: promoted
    phase: recovery
    note: Its successor has caught up as a learner, and is promoted.
  - fault: kill
    target: store-2
    for: 3m
    name: again
    note: the cluster tolerates one failure again
  - wait: 2s
  - until: { writes: acknowledged }
    name: written
  - stop: again
expect:
  - name: until it votes
    from: started
    to: promoted
    atMost: 60s
    upstream: as soon as it has caught up with the leader
    source: https://etcd.io/docs/v3.5/learning/design-learner/
  - name: longest time without an acknowledged write
    measure: writeGap
    from: lost
    to: written
    atMost: 10s
    upstream: the majority stays; requests in flight at a member that dies are lost
    source: https://etcd.io/docs/v3.5/op-guide/runtime-configuration/
