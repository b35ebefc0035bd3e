title: The kubelet repeats a pod's sync after a period with jitter
description: |
  A sync that has failed is repeated after 10 to 15 s, and any other after the sync frequency and up to half as much again.
  A missing ConfigMap and a changed one are looked at only in a sync. After a crash, the next comes when the back-off has
  passed, and up to half as much later.

  wherry lab run kubelet-sync-periods.yaml --official all,kubelet --set frequency=1m,20s --seeds 3
parameters: { frequency: 1m }
cluster: { nodes: 1, kubeletArg: ['sync-frequency={{frequency}}'] }
steps:
  - wait: 5s
  - parallel:
      - - run: create configmap settings --from-literal colour=red
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: reader, labels: { app: reader } }
              spec:
                restartPolicy: Never
                volumes: [{ name: settings, configMap: { name: settings } }]
                containers:
                  - name: main
                    image: wherry/echo:1
                    command: [sh, -c, 'while [ "$(cat /settings/colour)" = red ]; do sleep 1; done']
                    volumeMounts: [{ name: settings, mountPath: /settings }]
          name: reader-created
        - until: { pods: app=reader, ready: 1 }
          name: reader-ready
        - wait: 4s
        - run: patch configmap settings -p '{"data":{"colour":"blue"}}'
          name: changed
        - until: { object: pods/default/reader, contains: { status: { phase: Succeeded } } }
          name: reader-ended
          within: 120s
      - - wait: 2s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: crashing, labels: { app: crashing } }
              spec:
                containers: [{ name: main, image: 'wherry/echo:1', command: [sh, -c, 'sleep 2; exit 1'] }]
          name: crashing-created
        - until: { object: pods/default/crashing, contains: { status: { containerStatuses: [{ restartCount: 1 }] } } }
          name: first
          within: 90s
        - until: { object: pods/default/crashing, contains: { status: { containerStatuses: [{ restartCount: 2 }] } } }
          name: second
          within: 90s
        - until: { object: pods/default/crashing, contains: { status: { containerStatuses: [{ restartCount: 3 }] } } }
          name: third
          within: 90s
      - - wait: 4s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: needy, labels: { app: needy } }
              spec:
                containers:
                  - { name: main, image: 'wherry/echo:1', command: [sleep, '1000'], envFrom: [{ configMapRef: { name: variables } }] }
          name: needy-created
        - wait: 5s
        - run: create configmap variables
        - until: { pods: app=needy, ready: 1 }
          name: needy-ready
expect:
  - { name: until a pod has read a changed ConfigMap, from: changed, to: reader-ended }
  - { name: until the first restart, from: crashing-created, to: first }
  - { name: from the first restart to the second, from: first, to: second }
  - { name: from the second restart to the third, from: second, to: third }
  - { name: until a pod runs whose variables came 5 s later, from: needy-created, to: needy-ready }
