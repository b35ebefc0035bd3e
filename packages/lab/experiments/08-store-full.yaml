title: The store's disk is full
description: |
  Before the store runs out of space it raises the NOSPACE alarm. Reads and deletes still work, since deletes eventually
  free space, but other writes are rejected. The alarm stays until an operator disarms it, however much space there is.
  The usual cause is not the disk but the quota, filled by objects that are never deleted: docs/operate/store.md explains how to
  find them.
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
    note: until half of the preallocated space is used
    name: filled
  - until: { run: store alarm list, matches: NOSPACE }
  - until: { writes: stopped }
    name: refused
  - run: get configmaps -o name
    matches: lab-full-1
    note: reads still work
  - run: delete configmap lab-full-1 lab-full-2
    note: so do deletes
  - stop: full
  - assert: { writes: stopped }
    for: 3s
    note: the alarm stays until it is disarmed
  - run: store compact
  - run: store alarm disarm
    name: lifted
  - until: { writes: acknowledged }
    name: written
expect:
  - name: from disarming the alarm until the next write
    from: lifted
    to: written
    atMost: 5s
    upstream: at once
    source: https://etcd.io/docs/v3.5/op-guide/maintenance/#space-quota
