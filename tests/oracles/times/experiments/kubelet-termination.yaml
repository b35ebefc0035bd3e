title: The kubelet ends pods
description: |
  SIGKILL follows the grace period, of which a preStop hook uses a part, and never comes sooner than 2 s after SIGTERM.
  The pod's object is deleted after the kubelet's next list of its containers.

  wherry lab run kubelet-termination.yaml --official all,kubelet --set seconds=30,6
parameters: { seconds: 30 }
cluster: { nodes: 1 }
steps:
  - wait: 5s
  - parallel:
      - - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: deaf, labels: { app: deaf } }
              spec:
                terminationGracePeriodSeconds: '{{seconds}}'
                containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '1000'] }]
          name: deaf-created
        - until: { pods: app=deaf, ready: 1 }
          name: deaf-ready
        - wait: 3s
        - delete: pods/default/deaf
          name: deaf-deleted
        - until: { object: pods/default/deaf, exists: false }
          name: deaf-gone
      - - wait: 2s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: hooked, labels: { app: hooked } }
              spec:
                terminationGracePeriodSeconds: '{{seconds}}'
                containers:
                  - { name: main, image: 'wherry/echo:1', command: [sleep, '1000'], lifecycle: { preStop: { exec: { command: [sleep, '1000'] } } } }
          name: hooked-created
        - until: { pods: app=hooked, ready: 1 }
          name: hooked-ready
        - wait: 3s
        - delete: pods/default/hooked
          name: hooked-deleted
        - until: { object: pods/default/hooked, exists: false }
          name: hooked-gone
      - - wait: 4s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: polite, labels: { app: polite } }
              spec:
                containers:
                  - { name: main, image: 'wherry/echo:1', lifecycle: { preStop: { sleep: { seconds: 4 } } } }
          name: polite-created
        - until: { pods: app=polite, ready: 1 }
          name: polite-ready
        - wait: 3s
        - delete: pods/default/polite
          name: polite-deleted
        - until: { object: pods/default/polite, exists: false }
          name: polite-gone
      - - wait: 6s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: limited, labels: { app: limited } }
              spec:
                activeDeadlineSeconds: '{{seconds}}'
                terminationGracePeriodSeconds: 1
                containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '1000'] }]
          name: limited-created
        - until: { object: pods/default/limited, contains: { status: { phase: Failed } } }
          name: limited-ended
      - - wait: 8s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: paired, labels: { app: paired } }
              spec:
                terminationGracePeriodSeconds: '{{seconds}}'
                initContainers: [{ name: sidecar, image: 'wherry/echo:1', command: [sleep, '1000'], restartPolicy: Always }]
                containers: [{ name: main, image: 'wherry/echo:1', command: [sleep, '1000'] }]
          name: paired-created
        - until: { pods: app=paired, ready: 1 }
          name: paired-ready
        - wait: 3s
        - delete: pods/default/paired
          name: paired-deleted
        - until: { object: pods/default/paired, exists: false }
          name: paired-gone
      - - wait: 12s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: unmounted, labels: { app: unmounted } }
              spec:
                volumes: [{ name: settings, configMap: { name: late } }]
                containers:
                  - { name: main, image: 'wherry/echo:1', command: [sleep, '1000'], volumeMounts: [{ name: settings, mountPath: /settings }] }
          name: unmounted-created
        - wait: '{{seconds}}s'
        - run: create configmap late
        - until: { pods: app=unmounted, ready: 1 }
          name: unmounted-ready
expect:
  - { name: until a pod that ignores SIGTERM is gone, from: deaf-deleted, to: deaf-gone }
  - { name: until a pod whose preStop hook hangs is gone, from: hooked-deleted, to: hooked-gone }
  - { name: until a pod with a hook of 4 s and an exit after 5 s is gone, from: polite-deleted, to: polite-gone }
  - { name: until a pod has failed for its deadline, from: limited-created, to: limited-ended }
  - { name: until a pod with a sidecar is gone, from: paired-deleted, to: paired-gone }
  - { name: until a pod runs whose ConfigMap came that much later, from: unmounted-created, to: unmounted-ready }
