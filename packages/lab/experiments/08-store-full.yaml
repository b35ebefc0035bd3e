title: The store's disk is full
learn: |
  Before the store runs out of space it raises the NOSPACE alarm. Reads and deletes still work, since deletes eventually
  free space, but other writes are rejected. The alarm stays until an operator disarms it, however much space there is.
  The usual cause is not the disk but the quota, filled by objects that are never deleted: docs/store.md explains how to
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
    as: full
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-full-$n }, data: { text: $padding } }
    times: 60
    padding: 900
    fails: true
    note: until half of the preallocated space is used
    as: filled
  - until: { run: store alarm list, says: NOSPACE }
  - until: { writes: stopped }
    as: refused
  - run: get configmaps -o name
    says: lab-full-1
    note: reads still work
  - run: delete configmap lab-full-1 lab-full-2
    note: so do deletes
  - mend: full
  - holds: { writes: stopped }
    for: 3s
    note: the alarm stays until it is disarmed
  - run: store compact
  - run: store alarm disarm
    as: lifted
  - until: { writes: acknowledged }
    as: written
expect:
  - what: from disarming the alarm until the next write
    from: lifted
    to: written
    atMost: 5s
    upstream: at once
    source: https://etcd.io/docs/v3.5/op-guide/maintenance/#space-quota
