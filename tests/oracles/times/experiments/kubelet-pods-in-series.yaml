title: Each step in a pod's life waits for the kubelet's next list of its containers
description: |
  A pod's worker begins a sync only after a list that is newer than its last sync. So each init container, each sidecar
  and each stage of a pod's end takes up to a second more.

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
      - apiVersion: v1
        kind: Pod
        metadata: { name: sidecars, labels: { app: sidecars } }
        spec:
          initContainers:
            - { name: sidecar-1, image: 'wherry/echo:1', command: [sleep, '1000'], restartPolicy: Always }
            - { name: sidecar-2, image: 'wherry/echo:1', command: [sleep, '1000'], restartPolicy: Always }
            - { name: sidecar-3, image: 'wherry/echo:1', command: [sleep, '1000'], restartPolicy: Always }
            - { name: sidecar-4, image: 'wherry/echo:1', command: [sleep, '1000'], restartPolicy: Always }
            - { name: sidecar-5, image: 'wherry/echo:1', command: [sleep, '1000'], restartPolicy: Always }
          containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '1000'] }]
    name: sidecars-created
  - until: { pods: app=sidecars, ready: 1 }
    name: sidecars-ready
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: task-1 }
        spec: { restartPolicy: Never, containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }] }
    name: tasks-created
  - until: { object: pods/default/task-1, contains: { status: { phase: Succeeded } } }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: task-2 }
        spec: { restartPolicy: Never, containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }] }
  - until: { object: pods/default/task-2, contains: { status: { phase: Succeeded } } }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: task-3 }
        spec: { restartPolicy: Never, containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }] }
  - until: { object: pods/default/task-3, contains: { status: { phase: Succeeded } } }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: task-4 }
        spec: { restartPolicy: Never, containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }] }
  - until: { object: pods/default/task-4, contains: { status: { phase: Succeeded } } }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: task-5 }
        spec: { restartPolicy: Never, containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '{{seconds}}'] }] }
  - until: { object: pods/default/task-5, contains: { status: { phase: Succeeded } } }
    name: tasks-ended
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
    name: ordered-created
  - until: { pods: app=ordered, ready: 6 }
    name: ordered-ready
  - wait: 3s
  - run: scale statefulset ordered --replicas 0
    name: ordered-scaled
  - until: { object: pods/default/ordered-0, exists: false }
    name: ordered-gone
expect:
  - { name: until a pod with six init containers is ready, from: inits-created, to: inits-ready }
  - { name: until a pod with five sidecars is ready, from: sidecars-created, to: sidecars-ready }
  - { name: until five pods have succeeded one after the other, from: tasks-created, to: tasks-ended }
  - { name: until six pods have started one after the other, from: ordered-created, to: ordered-ready }
  - { name: until they are gone one after the other, from: ordered-scaled, to: ordered-gone }
