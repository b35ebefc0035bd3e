title: A controller's cache lags behind its own writes
summary: >-
  The ReplicaSet controller's cache did not yet show the pods that it had created. It created no more, because it waits
  until it has seen its own writes.
description: |
  The ReplicaSet controller counts pods in its cache, which shows the pods that it has just created only later. So it does
  not plan again until the cache has caught up with its writes; upstream calls this expectations.

  With --bug ignore-own-writes it counts too few, creates more, and then deletes the surplus. Kubernetes allows that
  only after a lost answer or a change of leader.
steps:
  - fault: stale-cache
    target: apiserver
    delay: 1500ms
    for: 60s
    name: stale
  - apply:
      - &ten
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: lab-ten }
        spec:
          replicas: 10
          selector: { matchLabels: { app: lab-ten } }
          template:
            metadata: { labels: { app: lab-ten } }
            spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
    name: applied
  - wait: 500ms
  - apply:
      - { <<: *ten, metadata: { name: lab-ten, annotations: { changed: "yes" } } }
    note: this change reaches the controller after it has created the pods, and before it sees them
  - until: { event: 'lab-ten: 0 of 10 replicas exist', logged: true }
    name: created
  - wait: 3s
  - stop: stale
  - assert: { event: 'lab-ten: (1[1-9]|[2-9]\d|\d{3,}) of 10 replicas exist', logged: false }
    for: 3s
    phase: impact
    note: The controller never finds more than ten pods.
  - delete: replicasets/lab-ten
    phase: cleanup
expect:
  - name: until the pods are created
    from: applied
    to: created
    atMost: 30s
    upstream: a ReplicaSet creates and deletes pods until it has the desired number
    source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
