title: An API server is cut off together with the store's leader
summary: >-
  An API server could reach only a store leader that had been cut off. It served no outdated value, because a leader
  must ask a quorum before it answers a read.
description: |
  A leader cannot know from its own state that it still leads. Before it answers a read, it asks a quorum (ReadIndex).
  Cut off, it gets no confirmation, so the API server beside it answers no read while the majority accepts new writes.
  With kubeadm's local etcd, every partition of a control plane machine is like this.

  With --bug read-without-read-index that API server keeps answering, with values that have been overwritten.
cluster: { stores: 3, apiservers: 2 }
steps:
  - run: store move-leader store-2
    note: with kubeadm, this member shares its machine with apiserver-2
  - fault: kill
    target: apiserver-2
    for: 60s
    name: killed
    note: so that the writers use apiserver-1
  - wait: 1s
  - until: { writes: acknowledged }
  - stop: killed
  - wait: [2s, 3s]
    phase: setup
    note: The writers use apiserver-1.
  - fault: partition
    target: ['apiserver-2,store-2', 'store-1,store-3']
    for: 3m
    name: cut
  - until: { leader: store, changed: true }
  - until: { writes: acknowledged }
    name: written
  - wait: 16s
    note: apiserver-1 writes to the new leader, and apiserver-2 gives up all members but the old one
  - stop: cut
  - until: { writes: acknowledged }
expect:
  - name: until the majority accepts writes
    from: cut
    to: written
    atMost: 20s
    upstream: the majority elects a leader and continues; the minority is unavailable
    source: https://etcd.io/docs/v3.5/op-guide/failures/
