title: The store goes back to a backup
learn: |
  A backup is the whole state at one moment. What was written later is gone, and controllers make most of it again. The danger is in
  the numbers: every object has a version, and a client that has seen version 900 waits for ever if the store begins again at 500.
  So a restored store begins far above all that it ever was, and counts everything before as compacted: clients read anew.
steps:
  - run: create namespace lab-precious
  - run: create configmap lab-before -n lab-precious
    as: before
  - run: store snapshot save {{folder}}/backup.db
  - run: create configmap lab-after
    note: it is in no backup
  - run: delete namespace lab-precious
    note: by mistake
  - run: down
    as: stopped
  - run: store snapshot restore {{folder}}/backup.db
  - run: up
    as: restored
  - until: { writes: acknowledged }
    as: written
  - until: { object: configmaps/lab-precious/lab-before, exists: true }
    note: the namespace is back, with all that it held
  - until: { object: configmaps/lab-after, exists: false }
  - run: delete namespace lab-precious
forgets: { from: before, to: restored }
expect:
  - what: from the stop until something is written again
    from: stopped
    to: written
    atMost: 90s
    upstream: as long as stopping, restoring and starting take
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster
