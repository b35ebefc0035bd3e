title: Two of three store members are lost with their disks
summary: >-
  Two of the store's three members were lost with their disks, so the quorum could never return. An operator made a new
  cluster of the survivor.
description: |
  The survivor has no quorum, and none will come back. Only an operator can decide that no newer data exists:
  "wherry store recover" turns the survivor into a new cluster, as etcd's --force-new-cluster does, and the others join
  it as new members. The survivor may lack the last writes, so the revision is bumped, and clients list again.
cluster: { stores: 3 }
steps:
  - run: store member list
    matches: store-2 .*?(https://\S+)
    saveAs: second
  - run: store member list
    matches: store-3 .*?(https://\S+)
    saveAs: third
  - run: daemon kill store-2 --lose-data
  - until: { writes: acknowledged }
    note: two are still a majority
    name: doomed
  - run: daemon kill store-3 --lose-data
  - until: { run: store recover --yes --bump-revision 1000000000, matches: store-1 runs alone }
    note: refused while the survivor still believes there is a leader
    name: recovered
  - until: { writes: acknowledged }
    name: alone
  - run: store member add {{second}} --learner
  - run: daemon start store-2
  - until: { run: store member promote store-2, matches: 'store-2 +started +voter' }
  - until: { run: 'store member add {{third}} --learner', matches: daemon start }
  - run: daemon start store-3
  - until: { run: store member promote store-3, matches: 'store-3 +started +voter' }
    phase: recovery
    note: Two new members have joined.
  - until: { writes: acknowledged }
allowDataLoss: { from: doomed, to: recovered }
expect:
  - name: from the recovery to the next write
    from: recovered
    to: alone
    atMost: 30s
    upstream: a new cluster has to be made, from a snapshot
    source: https://etcd.io/docs/v3.5/op-guide/recovery/
