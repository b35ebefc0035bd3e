apiVersion: apps/v1
kind: Deployment
metadata: { name: full, labels: { app: web } }
spec:
  replicas: 3
  minReadySeconds: 5
  revisionHistoryLimit: 4
  progressDeadlineSeconds: 60
  paused: true
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 1 } }
  selector: { matchLabels: { app: web }, matchExpressions: [{ key: tier, operator: In, values: [front, back] }] }
  template:
    metadata: { labels: { app: web, tier: front } }
    spec: { containers: [{ name: c, image: i }], restartPolicy: Always }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: recreate }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: i }] } }
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: full }
spec:
  replicas: 2
  minReadySeconds: 1
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: i }] } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: full }
spec:
  replicas: 2
  serviceName: web
  podManagementPolicy: Parallel
  minReadySeconds: 1
  revisionHistoryLimit: 3
  ordinals: { start: 1 }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain }
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1, maxUnavailable: 1 } }
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: i }] } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: on-delete }
spec:
  updateStrategy: { type: OnDelete }
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: i }] } }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: full }
spec:
  minReadySeconds: 1
  revisionHistoryLimit: 3
  updateStrategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 10% } }
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: i }] } }
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: { name: full }
revision: 3
data: { spec: { a: 1 } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: full }
spec:
  parallelism: 2
  completions: 3
  completionMode: Indexed
  backoffLimitPerIndex: 1
  maxFailedIndexes: 2
  activeDeadlineSeconds: 100
  ttlSecondsAfterFinished: 10
  suspend: true
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      - { action: FailJob, onExitCodes: { containerName: c, operator: In, values: [1, 2] } }
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
  successPolicy: { rules: [{ succeededIndexes: "0-1", succeededCount: 1 }] }
  template: { metadata: { labels: { a: b } }, spec: { restartPolicy: Never, containers: [{ name: c, image: i }] } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: least }
spec: { template: { spec: { restartPolicy: OnFailure, containers: [{ name: c, image: i }] } } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: full }
spec:
  schedule: "*/5 * * * *"
  timeZone: Europe/Berlin
  startingDeadlineSeconds: 100
  concurrencyPolicy: Forbid
  suspend: true
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata: { labels: { a: b } }
    spec:
      backoffLimit: 3
      template: { spec: { restartPolicy: OnFailure, containers: [{ name: c, image: i }] } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: full }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  minReplicas: 2
  maxReplicas: 10
  behavior:
    scaleUp: { stabilizationWindowSeconds: 10, selectPolicy: Max, tolerance: "0.1", policies: [{ type: Pods, value: 4, periodSeconds: 60 }] }
    scaleDown: { selectPolicy: Disabled }
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
    - { type: ContainerResource, containerResource: { name: cpu, container: c, target: { type: AverageValue, averageValue: 500m } } }
    - { type: Pods, pods: { metric: { name: packets, selector: { matchLabels: { a: b } } }, target: { type: AverageValue, averageValue: 1k } } }
    - { type: Object, object: { metric: { name: requests }, describedObject: { apiVersion: networking.k8s.io/v1, kind: Ingress, name: main }, target: { type: Value, value: 10k } } }
    - { type: External, external: { metric: { name: queue }, target: { type: AverageValue, averageValue: "30" } } }
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: old }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  minReplicas: 2
  maxReplicas: 10
  targetCPUUtilizationPercentage: 60
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: full }
spec: { minAvailable: 50%, selector: { matchLabels: { a: b } }, unhealthyPodEvictionPolicy: AlwaysAllow }
