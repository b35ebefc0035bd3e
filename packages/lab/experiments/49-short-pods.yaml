title: A Job of short pods takes a second for each
summary: >-
  Ten pods of 0.1 s took about ten seconds, because the Job controller collects the changes of a Job's pods for a second.
description: |
  When a pod of a Job changes, the Job controller waits a second before it looks at the Job, so that one sync covers many
  pods. A Job that runs one pod at a time pays that second for each of them, however short they are. Many small tasks are
  better run by a few pods that take them from a queue.
parameters:
  pods: 10
assumesDefaults: true
cluster: { hollowNodes: 1 }
steps:
  - until: { node: hollow-node-1, ready: true }
  - apply:
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: lab-short }
        spec:
          completions: '{{pods}}'
          template:
            metadata:
              annotations: { hollow.wherry.io/run-time: 100ms }
            spec:
              nodeSelector: { type: hollow }
              restartPolicy: Never
              containers: [{ name: task, image: "wherry/echo:1" }]
    name: asked
    phase: fault
    note: A Job asks for {{pods}} pods, one after the other. Each runs for 0.1 s.
  - until: { object: jobs/default/lab-short, contains: { status: { conditions: [{ type: Complete, status: 'True' }] } } }
    name: complete
    phase: recovery
    note: The Job is complete.
  - delete: jobs/lab-short
    phase: cleanup
expect:
  - name: until the Job is complete
    from: asked
    to: complete
    atLeast: 9s
    atMost: 30s
    upstream: the controller syncs a Job a second after a change of its pods
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/job/job_controller.go
