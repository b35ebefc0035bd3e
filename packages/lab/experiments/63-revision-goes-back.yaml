title: A restore takes the revision back, and the controllers see nothing
description: |
  A plain restore continues at the backup's revision. An API server that keeps running has seen later ones, and its watch
  waits for the revision after those. So its cache keeps objects that no longer exist, and misses every new one, without
  any error. Controllers read from that cache, and do nothing.

  Restarting the whole control plane repairs it. Better, restore with --bump-revision, as in the experiment backup-restored.
cluster: { failures: upstream }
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
    note: kube-apiserver has one watch for each resource, and only those that have seen a later revision miss changes
  - run: daemon kill store
  - run: store snapshot restore {{folder}}/backup.db
  - run: daemon start store
    name: restored
  - until: { run: create deployment lab-web --image wherry/echo:1, matches: created|already exists }
    note: the API accepts writes
  - wait: 5s
  - run: get --raw /api/v1/namespaces/default/configmaps?resourceVersion=0&fieldSelector=metadata.name=lab-after-1
    matches: '"name":"lab-after-1"'
    note: its cache still has objects that the restore has removed
  - run: get --raw /apis/apps/v1/namespaces/default/replicasets?resourceVersion=0
    matches: '"items":\[\]'
    note: the Deployment has no ReplicaSet, because its controller has not heard of it
  - run: down
  - run: up
    name: restarted
  - until: { run: get replicasets, matches: lab-web }
    name: repaired
  - until: { object: configmaps/lab-after-1, exists: false }
  - run: delete deployment lab-web
allowDataLoss: { from: before, to: restored, revisionGoesBack: true }
expect:
  - name: from the restart until the controller acts
    from: restarted
    to: repaired
    atMost: 60s
    upstream: restart the API servers, the scheduler and the controller-manager after a restore
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster
