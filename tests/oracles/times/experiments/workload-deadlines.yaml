title: The fields of workloads that set a time
description: |
  A Deployment and a DaemonSet replace three pods one by one, with minReadySeconds. For as many seconds, a Job is active
  until its deadline, a finished Job is kept, a rollout makes no progress, and a CronJob waits for its first time.

  wherry lab run workload-deadlines.yaml --official all --set seconds=3,15
parameters: { seconds: 3 }
cluster:
  hollowNodes: 3
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
    within: 130s
  - until: { settled: default }
    within: 130s
  - wait: 2s
  - apply:
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: endless }
        spec:
          activeDeadlineSeconds: '{{seconds}}'
          template:
            metadata:
              labels: { app: endless }
              annotations: { hollow.wherry.io/run-time: never }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: kept }
        spec:
          ttlSecondsAfterFinished: '{{seconds}}'
          template:
            metadata:
              labels: { app: kept }
              annotations: { hollow.wherry.io/run-time: 200ms }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: stuck }
        spec:
          progressDeadlineSeconds: '{{seconds}}'
          selector: { matchLabels: { app: stuck } }
          template:
            metadata:
              labels: { app: stuck }
            spec:
              schedulingGates: [{ name: example.com/never }]
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: CronJob
        metadata: { name: regular }
        spec:
          schedule: '@every {{seconds}}s'
          jobTemplate:
            spec:
              template:
                metadata:
                  labels: { app: regular }
                  annotations: { hollow.wherry.io/run-time: never }
                spec:
                  restartPolicy: Never
                  containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 3
          minReadySeconds: '{{seconds}}'
          strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
          selector: { matchLabels: { app: web } }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: agent }
        spec:
          minReadySeconds: '{{seconds}}'
          selector: { matchLabels: { app: agent } }
          template:
            metadata:
              labels: { app: agent }
            spec:
              containers: [{ name: main, image: "wherry/echo:1" }]
    name: created
  - parallel:
      - - until: { object: jobs/default/endless, contains: { status: { conditions: [{ type: Failed, status: 'True' }] } } }
          within: 130s
          name: failed
      - - until: { object: jobs/default/kept, contains: { status: { conditions: [{ type: Complete, status: 'True' }] } } }
          within: 130s
          name: complete
        - until: { object: jobs/default/kept, exists: false }
          within: 130s
          name: removed
      - - until: { object: deployments/default/stuck, contains: { status: { conditions: [{ type: Progressing, status: 'False' }] } } }
          within: 130s
          name: exceeded
      - - until: { pods: app=regular, ready: 1 }
          within: 130s
          name: ran
      - - until: { object: deployments/default/web, contains: { status: { observedGeneration: 1, replicas: 3, updatedReplicas: 3, availableReplicas: 3 } } }
          within: 130s
        - wait: '{{seconds}}s'
        - run: >-
            set image deployment/web main=wherry/echo:2
          name: web-changed
        - until: { object: deployments/default/web, contains: { status: { observedGeneration: 2, replicas: 3, updatedReplicas: 3, availableReplicas: 3 } } }
          within: 130s
          name: web-rolled
      - - until: { object: daemonsets/default/agent, contains: { status: { observedGeneration: 1, updatedNumberScheduled: 3, numberAvailable: 3 } } }
          within: 130s
        - wait: '{{seconds}}s'
        - run: >-
            set image daemonset/agent main=wherry/echo:2
          name: agent-changed
        - until: { object: daemonsets/default/agent, contains: { status: { observedGeneration: 2, updatedNumberScheduled: 3, numberAvailable: 3 } } }
          within: 130s
          name: agent-rolled
expect:
  - { name: until the Job has failed, from: created, to: failed }
  - { name: until the finished Job is gone, from: complete, to: removed }
  - { name: until the rollout has exceeded its deadline, from: created, to: exceeded }
  - { name: until the CronJob's first pod is ready, from: created, to: ran }
  - { name: until the Deployment is rolled out, from: web-changed, to: web-rolled }
  - { name: until the DaemonSet is rolled out, from: agent-changed, to: agent-rolled }
