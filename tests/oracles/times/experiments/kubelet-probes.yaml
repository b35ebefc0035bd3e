title: The kubelet probes at the ticks of each probe's own timer
description: |
  A probe's timer starts with the pod, before its container runs, and goes on across restarts. A sync of the pod runs
  a readiness probe that has not passed, and starts its timer again. On the official kubelet a race decides whether the
  syncs of a start do that, so no time here depends on them.

  wherry lab run kubelet-probes.yaml --official all,kubelet --set period=10,4
parameters: { period: 10 }
cluster: { nodes: 1 }
steps:
  # A kubelet that is younger than a probe's period starts its timer at a random time.
  - wait: 12s
  - parallel:
      - - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: dead }
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                  - name: main
                    image: wherry/echo:1
                    command: [sleep, '1000']
                    livenessProbe: { tcpSocket: { port: 1 }, periodSeconds: '{{period}}', failureThreshold: 2 }
          name: dead-created
        - until: { object: pods/default/dead, contains: { status: { containerStatuses: [{ restartCount: 1 }] } } }
          name: dead-restarted
        - until: { object: pods/default/dead, contains: { status: { containerStatuses: [{ restartCount: 2 }] } } }
          name: dead-restarted-again
      - - wait: 2s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: slow, labels: { app: slow } }
              spec:
                containers:
                  - name: main
                    image: wherry/echo:1
                    command: [sh, -c, 'sleep 4; echo yes >/tmp/ready; sleep 12; echo no >/tmp/ready; sleep 1000']
                    readinessProbe:
                      exec: { command: [sh, -c, '[ "$(cat /tmp/ready)" = yes ]'] }
                      periodSeconds: '{{period}}'
        - until: { object: pods/default/slow, contains: { status: { phase: Running } } }
          name: slow-running
        - until: { pods: app=slow, ready: 1 }
          name: slow-ready
        - until: { pods: app=slow, ready: 0 }
          name: slow-unready
      - - wait: 6s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: starting, labels: { app: starting } }
              spec:
                containers:
                  - name: main
                    image: wherry/echo:1
                    startupProbe: { tcpSocket: { port: 8080 }, periodSeconds: '{{period}}' }
                    readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: '{{period}}' }
          name: starting-created
        - until: { pods: app=starting, ready: 1 }
          name: starting-ready
      - - wait: 12s
        - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: late }
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                  - name: main
                    image: wherry/echo:1
                    command: [sleep, '1000']
                    livenessProbe: { tcpSocket: { port: 1 }, initialDelaySeconds: 13, periodSeconds: '{{period}}', failureThreshold: 1 }
          name: late-created
        - until: { object: pods/default/late, contains: { status: { containerStatuses: [{ restartCount: 1 }] } } }
          name: late-restarted
expect:
  - { name: until two failed liveness probes restart a container, from: dead-created, to: dead-restarted }
  - { name: until they restart it again, from: dead-restarted, to: dead-restarted-again }
  - { name: from Running until a container that needs 4 s is ready, from: slow-running, to: slow-ready }
  - { name: until three failed readiness probes end that, from: slow-ready, to: slow-unready }
  - { name: until a container with a startup probe is ready, from: starting-created, to: starting-ready }
  - { name: until a liveness probe with an initial delay of 13 s restarts a container, from: late-created, to: late-restarted }
