title: The kubelet notices an exit at its next list of containers
description: |
  So each init container and each stage of a pod's end takes up to a second more. A worker that has started a container
  has its pod listed at once, so the speed of the runtime decides how long a start takes, and no start is measured here.

  wherry lab run kubelet-pods-in-series.yaml --official all,kubelet --set seconds=0,2
parameters: { seconds: 0 }
cluster: { nodes: 1 }
steps:
  - wait: 5s
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: inits, labels: { app: inits } }
        spec:
          initContainers:
            - { name: init-1, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }
            - { name: init-2, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }
            - { name: init-3, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }
            - { name: init-4, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }
            - { name: init-5, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }
            - { name: init-6, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }
          containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '1000'] }]
    name: inits-created
  - until: { pods: app=inits, ready: 1 }
    name: inits-ready
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: ordered }
        spec:
          replicas: 6
          selector: { matchLabels: { app: ordered } }
          template:
            metadata: { labels: { app: ordered } }
            spec:
              containers:
                - { name: main, image: 'wherry/echo:1', command: [sh, -c, 'trap "exit 0" TERM; sleep 1000 & wait'] }
  - until: { pods: app=ordered, ready: 6 }
  - wait: 3s
  - run: scale statefulset ordered --replicas 0
    name: ordered-scaled
  - until: { object: pods/default/ordered-0, exists: false }
    name: ordered-gone
expect:
  - { name: until a pod with six init containers is ready, from: inits-created, to: inits-ready }
  - { name: until they are gone one after the other, from: ordered-scaled, to: ordered-gone }
