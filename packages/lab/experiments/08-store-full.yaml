title: The store's disk is full
summary: >-
  The store's disk filled up. Its member exited, because it must not acknowledge a write that it cannot store. With
  space again, it started with every acknowledged write.
description: |
  A member writes into space that it has preallocated, so a full disk goes unnoticed for a while. When that space is used
  up, a write fails, and the member exits rather than acknowledge what it cannot store. No alarm is raised: NOSPACE guards
  the quota, not the disk (see the experiment store-quota). Once there is space again, the member starts with every
  acknowledged write.
steps:
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-room-$n }, data: { text: $padding } }
    times: 20
    padding: 900
    note: the WAL is preallocated, now by 16 MiB
  - wait: [1s, 2s]
  - fault: full-disk
    target: store
    for: 5m
    name: full
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-full-$n }, data: { text: $padding } }
    times: 60
    padding: 900
    fails: true
    note: until the preallocated space is used up
    name: filled
  - until: { fact: store exited }
    within: 10s
    phase: detection
    note: The preallocated space is used up, and the store has exited.
  - stop: full
    name: freed
  - until: { writes: acknowledged }
    within: 120s
    name: written
  - run: get configmap lab-full-1
    note: what was acknowledged is there
expect:
  - name: from freeing the space until the next write
    from: freed
    to: written
    atMost: 60s
    upstream: a restarted member recovers from its log, and loses no committed write
    source: https://etcd.io/docs/v3.5/op-guide/failures/
