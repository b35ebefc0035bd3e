title: A controller whose cache lags for five minutes creates its pods twice
summary: >-
  The ReplicaSet controller's watch of pods stalled. After five minutes it stopped waiting to see its own pods, believed
  its empty cache, and created them again.
description: |
  After the ReplicaSet controller has created pods, it does nothing for that ReplicaSet until its cache shows them. That
  is what keeps a stale cache from doing harm. But it waits for only five minutes, since an event might be lost for good.
  After that it believes its cache again, counts no pods, and creates them a second time. When the events arrive at last,
  it deletes the surplus.
incident:
  where: Kubernetes issue 129795, 2025
  source: https://github.com/kubernetes/kubernetes/issues/129795
  read: the description, and not the discussion.
  differences: >-
    The report does not say what delays the events. Here a fault stalls the controller-manager's watch of pods. Kubernetes
    sets no timer for the five minutes, so an annotation makes the controller look at the ReplicaSet again.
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
  - until: { run: "get pods -l app=lab-web -o name", matches: '^(pod/\S+\s*){4}$' }
    name: doubled
    phase: impact
    note: After five minutes it creates both pods again.
  - stop: stalled
    phase: recovery
    note: The watch delivers its events, and the controller deletes two pods.
  - until: *two
  - delete: replicasets/lab-web
    phase: cleanup
expect:
  - name: until the pods are created again
    from: created
    to: doubled
    atLeast: 295s
