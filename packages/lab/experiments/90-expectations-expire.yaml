title: A controller's cache of pods lags for more than five minutes
summary: >-
  The ReplicaSet controller's watch of pods stalled for more than five minutes. The controller then creates its pods a
  second time only with its gate StaleControllerConsistencyReplicaSet off.
description: |
  After the ReplicaSet controller has created pods, it does nothing for that ReplicaSet until its cache shows them. That
  is what keeps a stale cache from doing harm. It remembers the resource version of its last write, and waits for that
  without a limit. Meanwhile the ReplicaSet is not scaled, and its pods are not replaced.

  With --set gate=false it waits for only five minutes, as it did before Kubernetes 1.36. After that it believes its cache
  again, counts no pods, and creates them a second time. When the events arrive at last, it deletes the surplus.
incident:
  where: Kubernetes issue 129795, 2025
  source: https://github.com/kubernetes/kubernetes/issues/129795
  read: the description, and not the discussion.
  differences: >-
    The report does not say what delays the events. Here a fault stalls the controller-manager's watch of pods. Kubernetes
    sets no timer for the five minutes, so an annotation makes the controller look at the ReplicaSet again.
parameters: { gate: true }
cluster:
  kubeControllerManagerArg: ['feature-gates=StaleControllerConsistencyReplicaSet={{gate}}']
steps:
  - fault: stall-watch
    target: user/system:kube-controller-manager
    resource: pods
    for: 10m
    name: stalled
    phase: fault
    note: The controller-manager's watch of pods delivers nothing. Its connection stays open, and its other watches work.
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: lab-web }
        spec:
          replicas: 2
          selector: { matchLabels: { app: lab-web } }
          template:
            metadata: { labels: { app: lab-web } }
            spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
  - until: &two { run: "get pods -l app=lab-web -o name", matches: '^(pod/\S+\s*){2}$' }
    name: created
  - wait: 4m
  - run: annotate replicaset lab-web lab=early
  - assert: *two
    for: 3s
    phase: reaction
    note: After four minutes the controller still waits for its cache, and creates nothing.
  - wait: 1m
  - run: annotate replicaset lab-web lab=late --overwrite
  - if: { gate: true }
    assert: *two
    for: 10s
    phase: reaction
    note: After five minutes it still waits.
  - if: { gate: false }
    until: { run: "get pods -l app=lab-web -o name", matches: '^(pod/\S+\s*){4}$' }
    phase: impact
    note: After five minutes it creates both pods again.
  - stop: stalled
    name: ended
    phase: recovery
    note: The watch delivers its events, and the controller deletes any surplus.
  - until: *two
  - delete: replicasets/lab-web
    phase: cleanup
expect:
  - name: how long the cache lacked the pods
    from: created
    to: ended
    atLeast: 295s
