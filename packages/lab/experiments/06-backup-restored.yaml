title: The store is restored from a backup
summary: >-
  A namespace was deleted by mistake, and the store was restored from a backup. The namespace came back, and everything
  written after the backup was lost.
description: |
  A backup is the whole state at one revision. Later writes are lost, and controllers recreate most of them. The risk is
  in the revisions: a client that has seen revision 900 waits forever if the store restarts at 500. So this restore
  passes --bump-revision: the store jumps to a revision far above any it has used, and marks everything before it as
  compacted. Clients then list again. The experiment revision-goes-back shows a restore without it.
steps:
  - run: create namespace lab-precious
  - run: create configmap lab-before -n lab-precious
    name: before
  - run: store snapshot save {{folder}}/backup.db
  - run: create configmap lab-after
    phase: setup
    note: A backup is taken, and the ConfigMap lab-after is created after it.
  - run: delete namespace lab-precious
    phase: fault
    note: The namespace lab-precious is deleted by mistake.
  - run: down
    name: stopped
    phase: reaction
    note: An operator stops the cluster to restore the backup.
  - run: store snapshot restore {{folder}}/backup.db --bump-revision 1000000000
  - run: up
    name: restored
  - until: { writes: acknowledged }
    name: written
  - until: { object: configmaps/lab-precious/lab-before, exists: true }
    phase: recovery
    note: The namespace is back, with all that it held.
  - until: { object: configmaps/lab-after, exists: false }
    phase: impact
    note: The ConfigMap lab-after is gone.
  - run: delete namespace lab-precious --wait=false
    phase: cleanup
allowDataLoss: { from: before, to: restored }
expect:
  - name: from the stop until the next write
    from: stopped
    to: written
    atMost: 90s
    upstream: as long as stopping, restoring and starting take
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster
