kind: DaemonSet
spec:
  selector: { matchLabels: { a: b } }
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: i }] } }
changes:
  "": { minReadySeconds: 1 }
status:
  currentNumberScheduled: 2
  numberMisscheduled: 1
  desiredNumberScheduled: 2
  numberReady: 1
  observedGeneration: 1
  updatedNumberScheduled: 1
  numberAvailable: 1
  numberUnavailable: 1
  collisionCount: 1
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: Deployment
spec:
  selector: { matchLabels: { a: b } }
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: i }] } }
changes:
  "": { minReadySeconds: 1 }
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  unavailableReplicas: 1
  terminatingReplicas: 1
  collisionCount: 1
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastUpdateTime: "2020-01-02T00:00:00Z", lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: ReplicaSet
spec:
  selector: { matchLabels: { a: b } }
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: i }] } }
changes:
  "": { minReadySeconds: 1 }
status:
  replicas: 2
  fullyLabeledReplicas: 2
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 1
  observedGeneration: 1
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: StatefulSet
spec:
  selector: { matchLabels: { a: b } }
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: i }] } }
changes:
  "": { minReadySeconds: 1 }
status:
  observedGeneration: 1
  replicas: 2
  readyReplicas: 1
  currentReplicas: 1
  updatedReplicas: 1
  availableReplicas: 1
  currentRevision: a
  updateRevision: b
  collisionCount: 1
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: Job
spec:
  manualSelector: true
  selector: { matchLabels: { a: b } }
  completions: 5
  completionMode: Indexed
  backoffLimitPerIndex: 1
  template: { metadata: { labels: { a: b } }, spec: { restartPolicy: Never, containers: [{ name: c, image: i }] } }
changes:
  "": { parallelism: 2 }
status:
  startTime: "2020-01-02T00:00:00Z"
  active: 1
  ready: 1
  terminating: 1
  succeeded: 1
  failed: 1
  completedIndexes: "0"
  failedIndexes: "1"
  uncountedTerminatedPods: { succeeded: [a], failed: [b] }
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastProbeTime: "2020-01-02T00:00:00Z", lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: CronJob
spec:
  schedule: "*/5 * * * *"
  jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: c, image: i }] } } } }
changes:
  "": { suspend: true }
status:
  active: [{ apiVersion: batch/v1, kind: Job, namespace: n, name: j, uid: u, resourceVersion: x, fieldPath: f }]
  lastScheduleTime: "2020-01-02T00:00:00Z"
  lastSuccessfulTime: "2020-01-02T00:00:00Z"
---
kind: HorizontalPodAutoscaler
apiVersion: autoscaling/v1
spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: d }, maxReplicas: 3, targetCPUUtilizationPercentage: 50 }
changes:
  "": { maxReplicas: 4 }
status: { observedGeneration: 1, lastScaleTime: "2020-01-02T00:00:00Z", currentReplicas: 1, desiredReplicas: 2, currentCPUUtilizationPercentage: 70 }
---
kind: HorizontalPodAutoscaler
apiVersion: autoscaling/v2
spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: d }, maxReplicas: 3 }
changes:
  "": { maxReplicas: 4 }
status:
  observedGeneration: 1
  lastScaleTime: "2020-01-02T00:00:00Z"
  currentReplicas: 1
  desiredReplicas: 2
  currentMetrics: [{ type: Resource, resource: { name: cpu, current: { averageUtilization: 70, averageValue: 1m } } }]
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, lastTransitionTime: "2020-01-02T00:00:00Z" }]
---
kind: PodDisruptionBudget
spec: { minAvailable: 1, selector: { matchLabels: { of: nobody } } }
changes:
  "": { minAvailable: 2 }
status:
  observedGeneration: 1
  disruptedPods: { p: "2020-01-02T00:00:00Z" }
  disruptionsAllowed: 1
  currentHealthy: 2
  desiredHealthy: 1
  expectedPods: 2
  conditions: [{ type: Sent, status: "True", reason: Sent, message: m, observedGeneration: 1, lastTransitionTime: "2020-01-02T00:00:00Z" }]
