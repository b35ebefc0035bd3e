title: A Job collects the changes of its pods, and backs off after each failure
description: |
  Two Jobs run their pods one after the other, of 0.2 s and of 1.5 s. The pods of two others fail at once, until their
  limits are reached. The pods of a fifth are deleted, which counts as a failure too, also after the pod is gone.

  wherry lab run job-waits.yaml --official all --set pods=5,15
parameters: { pods: 5 }
cluster:
  hollowNodes: 1
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
    within: 130s
  - until: { settled: default }
    within: 130s
  - wait: 2s
  - apply:
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: short }
        spec:
          completions: '{{pods}}'
          template:
            metadata:
              labels: { app: short }
              annotations: { hollow.wherry.io/run-time: 200ms }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: longer }
        spec:
          completions: '{{pods}}'
          completionMode: Indexed
          template:
            metadata:
              labels: { app: longer }
              annotations: { hollow.wherry.io/run-time: 1500ms }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: failing }
        spec:
          backoffLimit: 2
          template:
            metadata:
              labels: { app: failing }
              annotations: { hollow.wherry.io/run-time: 200ms, hollow.wherry.io/exit-code: '1' }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: indexed }
        spec:
          completions: 2
          parallelism: 2
          completionMode: Indexed
          backoffLimitPerIndex: 1
          template:
            metadata:
              labels: { app: indexed }
              annotations: { hollow.wherry.io/run-time: 200ms, hollow.wherry.io/exit-code: '1' }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: evicted }
        spec:
          template:
            metadata:
              labels: { app: evicted }
              annotations: { hollow.wherry.io/run-time: never, hollow.wherry.io/stop-time: never }
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              containers: [{ name: main, image: "wherry/echo:1" }]
    name: created
  - parallel:
      - - until: { object: jobs/default/short, contains: { status: { conditions: [{ type: Complete, status: 'True' }] } } }
          within: 130s
          name: short
      - - until: { object: jobs/default/longer, contains: { status: { conditions: [{ type: Complete, status: 'True' }] } } }
          within: 130s
          name: longer
      - - until: { object: jobs/default/failing, contains: { status: { conditions: [{ type: Failed, status: 'True' }] } } }
          within: 130s
          name: failing
      - - until: { object: jobs/default/indexed, contains: { status: { conditions: [{ type: Failed, status: 'True' }] } } }
          within: 130s
          name: indexed
      - - until: { pods: app=evicted, ready: 1 }
          within: 130s
        - wait: 2s
        - run: >-
            delete pods -l app=evicted --wait=false
          name: deleted
        - until: { pods: app=evicted, ready: 0 }
          within: 130s
        - until: { pods: app=evicted, ready: 1 }
          within: 130s
          name: replaced
        - wait: 2s
        - run: >-
            delete pods -l app=evicted --wait=false
          name: deleted-again
        - until: { pods: app=evicted, ready: 0 }
          within: 130s
        - until: { pods: app=evicted, ready: 1 }
          within: 130s
          name: replaced-again
expect:
  - { name: until the Job of short pods is complete, from: created, to: short }
  - { name: until the Job of longer pods is complete, from: created, to: longer }
  - { name: until the Job has failed, from: created, to: failing }
  - { name: until the Indexed Job has failed, from: created, to: indexed }
  - { name: until a deleted pod is replaced, from: deleted, to: replaced }
  - { name: until the second is replaced, from: deleted-again, to: replaced-again }
