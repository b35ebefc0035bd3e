title: A restore takes the revision back, and the controllers see nothing
summary: >-
  A restore took the store's revision back. The running API server waited for later revisions, so its cache and all
  controllers missed every change, without any error.
description: |
  etcd's restore continues at the backup's revision. An API server that keeps running has seen later ones, and its watch
  waits for the revision after those. So its cache keeps objects that no longer exist, and misses every new one, without
  any error. Controllers read from that cache, and do nothing.

  Restarting the whole control plane repairs it. Better, restore with --bump-revision, as in the experiment backup-restored.
  Wherry's own command does that by default, so this restore passes etcd's default, 0. --mitigation bump-revision raises it.
steps:
  - run: create configmap lab-before
    name: before
  - run: store snapshot save {{folder}}/backup.db
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-after-$n } }
    times: 1000
    note: the revision moves on
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-paused }
        spec:
          paused: true
          selector: { matchLabels: { app: lab-paused } }
          template:
            metadata: { labels: { app: lab-paused } }
            spec: { containers: [{ name: echo, image: wherry/echo:1 }] }
    phase: setup
    note: A backup is taken, and more objects are written after it.
  - run: daemon kill store
    phase: fault
    note: The store is stopped and restored from the backup, while the API server keeps running.
  - run: store snapshot restore {{folder}}/backup.db --bump-revision {{etcdbump}}
  - run: daemon start store
    name: restored
  - until: { run: create deployment lab-web --image wherry/echo:1, matches: created|already exists }
    phase: impact
    note: The API accepts a new Deployment.
  - wait: 5s
  - run: get --raw /api/v1/namespaces/default/configmaps?resourceVersion=0&fieldSelector=metadata.name=lab-after-1
    matches: '"name":"lab-after-1"'
    phase: impact
    note: Its cache still has objects that the restore has removed.
  - run: get --raw /apis/apps/v1/namespaces/default/replicasets?resourceVersion=0
    matches: '"items":\[\]'
    phase: impact
    note: The Deployment has no ReplicaSet, because its controller has not heard of it.
  - run: down
    phase: recovery
    note: An operator restarts the whole control plane.
  - run: up
    name: restarted
  - until: { run: get replicasets, matches: lab-web }
    name: repaired
    phase: recovery
    note: The Deployment has its ReplicaSet.
  - until: { object: configmaps/lab-after-1, exists: false }
  - run: delete deployment lab-web
    phase: cleanup
allowDataLoss: { from: before, to: restored, revisionGoesBack: true }
expect:
  - name: from the restart until the controller acts
    from: restarted
    to: repaired
    atMost: 60s
    upstream: restart the API servers, the scheduler and the controller-manager after a restore
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster
