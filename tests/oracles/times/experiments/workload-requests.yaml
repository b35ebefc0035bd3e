title: The request limit sets the pace of a large Deployment and a large Job
description: |
  A Deployment is scaled to 100 pods, rolled out with the default strategy, and scaled down. Then a Job runs 120 pods, 40
  at a time. Each costs its controller a creation and the removal of a finalizer.

  wherry lab run workload-requests.yaml --official all --set qps=20,8
parameters: { qps: 20 }
cluster:
  hollowNodes: 4
  kubeControllerManagerArg: ['kube-api-qps={{qps}}']
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
    within: 130s
  - until: { settled: default }
    within: 130s
  - wait: 2s
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 1
          selector: { matchLabels: { app: web } }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers: [{ name: main, image: "wherry/echo:1" }]
  - until: { object: deployments/default/web, contains: { status: { observedGeneration: 1, replicas: 1, updatedReplicas: 1, availableReplicas: 1 } } }
    within: 130s
  - wait: 4s
  - run: >-
      scale deployment web --replicas 100
    name: scaled
  - until: { object: deployments/default/web, contains: { status: { observedGeneration: 2, replicas: 100, updatedReplicas: 100, availableReplicas: 100 } } }
    within: 130s
    name: available
  - wait: 5s
  - run: >-
      set image deployment/web main=wherry/echo:2
    name: changed
  - until: { object: deployments/default/web, contains: { status: { observedGeneration: 3, replicas: 100, updatedReplicas: 100, availableReplicas: 100 } } }
    within: 130s
    name: rolled
  - wait: 5s
  - run: >-
      scale deployment web --replicas 1
    name: shrunk
  - until: { object: deployments/default/web, contains: { status: { observedGeneration: 4, replicas: 1, updatedReplicas: 1, availableReplicas: 1 } } }
    within: 130s
    name: small
  - wait: 3s
  - apply:
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: large }
        spec:
          completions: 120
          parallelism: 40
          template:
            metadata:
              labels: { app: large }
              annotations: { hollow.wherry.io/run-time: 200ms }
            spec:
              restartPolicy: Never
              containers: [{ name: main, image: "wherry/echo:1" }]
    name: created
  - until: { object: jobs/default/large, contains: { status: { conditions: [{ type: Complete, status: 'True' }] } } }
    within: 130s
    name: complete
expect:
  - { name: until 100 pods are available, from: scaled, to: available }
  - { name: until the rollout is complete, from: changed, to: rolled }
  - { name: until one pod is left, from: shrunk, to: small }
  - { name: until the Job is complete, from: created, to: complete }
