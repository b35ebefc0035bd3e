title: The store reaches its quota, and the cluster becomes read-only
summary: >-
  The store reached its quota and refused all writes, so even Leases expired. Deleting objects was not enough: the file
  had to be defragmented, and the alarm disarmed.
description: |
  On a public holiday an alert said "etcdserver: mvcc: database space exceeded". The cluster looked normal, but etcd had
  reached its quota and gone into maintenance mode. The team stopped placing new customer workspaces on the cluster,
  and raised the quota.

  At its quota the store raises the NOSPACE alarm. Reads work and pods keep running, but nothing can be created or
  updated, not even the Lease of a node or a leader. More space is not enough: the alarm stays until it is disarmed.
  Nor is it enough to delete and compact, because the quota counts the database's file. Only a defragmentation shrinks that.
incident:
  where: Mattermost
  source: https://mattermost.com/blog/troubleshooting-kubernetes-etcd-server/
  read: the report's opening, which names the alert, the cause and the remedy.
  differences: >-
    The quota is 16 MiB, and there is one store member. ConfigMaps of 500 KiB fill it in seconds; they are the replay's
    choice, as are the refused workspace and the repair, which frees space instead of raising the quota. The nodes are hollow.
cluster: { hollowNodes: 3 }
steps:
  - run: up --etcd-arg quota-backend-bytes=16777216
  - run: create deployment lab-workspace --image wherry/echo:1 --replicas 3
  - until: { pods: app=lab-workspace, ready: 3 }
  - until: { writes: acknowledged }
    name: healthy
    phase: setup
    note: The store has a quota of 16 MiB.

  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-data-$n, labels: { lab: quota } }, data: { text: $padding } }
    times: 100
    padding: 500
    fails: true
    phase: fault
    note: Objects accumulate until the database reaches its quota.
  - until: { run: store alarm list, matches: NOSPACE }
  - until: { writes: stopped }
    name: full
  - parallel:
      - run: get pods -l app=lab-workspace
        matches: (1/1 +Running[^]*){3}
        phase: impact
        note: The cluster looks normal. Reads work, and pods run.
      - run: create deployment lab-new --image wherry/echo:1
        fails: true
        matches: database space exceeded
        phase: impact
        note: A new workspace is refused with "database space exceeded".
  - until: { fact: scheduler exited }
    name: refused
  - until: { fact: controller-manager exited }

  - run: delete configmaps -l lab=quota
    phase: recovery
    note: An operator deletes the objects, compacts the history and disarms the alarm.
  - run: store compact
  - run: store alarm disarm
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-again }, data: { text: $padding } }
    padding: 900
    fails: true
  - until: { run: store alarm list, matches: NOSPACE }
    phase: recovery
    note: The next large write raises the alarm again, because the file is as large as before.

  - run: store defrag
    phase: recovery
    note: A defragmentation returns the free space.
  - until: { run: create deployment lab-new --image wherry/echo:1, matches: database space exceeded }
    phase: recovery
    note: Writes are still refused, because the alarm is stored.
  - run: store alarm disarm
    name: disarmed
    phase: recovery
    note: The operator disarms the alarm.
  - until: { writes: acknowledged }
    name: written
  - run: create deployment lab-new --image wherry/echo:1
  - until: { pods: app=lab-new, ready: 1 }
    within: 180s
    phase: recovery
    note: The new workspace runs.
  - run: delete deployment lab-workspace lab-new
    phase: cleanup
  - run: up --etcd-arg quota-backend-bytes-
expect:
  - name: bytes in the database when the alarm is raised
    metric: etcd_mvcc_db_total_size_in_bytes
    daemon: store-leader
    to: full
    atLeast: 15000000
  - name: bytes in the database after the defragmentation
    metric: etcd_mvcc_db_total_size_in_bytes
    daemon: store-leader
    to: written
    atMost: 8000000
  - name: writes that fail during the alarm
    measure: errorRate
    from: full
    to: refused
    atLeast: 100%
  - name: from disarming the alarm until the next write
    from: disarmed
    to: written
    atMost: 20s
