title: A new default priority makes production pods preempt each other
summary: >-
  A new default PriorityClass ranked every new pod above those that already ran. One production pod was preempted, and
  each replacement preempted the next.
description: |
  To make room for the large ingesters of a hosted Prometheus service, a team introduced PriorityClasses, with a medium
  one as the default. The running ingesters had no priority yet. Pods of a new installation got the default and
  preempted one of them. Its replacement got the default too, and preempted the next, until all had been evicted. The
  service was down for about half an hour.

  A pod's priority is set when it is created, so a new default ranks every new pod above all that already run. Give
  the important workloads their class first, and set a default last.
incident:
  where: Grafana Labs, 2019
  source: https://grafana.com/blog/2019/07/24/how-a-production-outage-was-caused-using-kubernetes-pod-priorities/
  read: the report's opening for the purpose and the duration, and others' summaries for the cascade.
  differences: >-
    Four hollow nodes hold one ingester each, and one new pod starts the cascade. There is no data and no traffic: an
    ingester takes 15 s to become ready, and the outage is the time in which none is. The repair is the replay's own.
    The course of the cascade is taken from others' summaries of the report.
cluster: { hollowNodes: 4 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-ingester }
        spec:
          replicas: 4
          strategy: { type: Recreate }
          selector: { matchLabels: { app: lab-ingester } }
          template:
            metadata:
              labels: { app: lab-ingester }
              annotations: { hollow.wherry.io/ready-after: 15s, hollow.wherry.io/stop-time: 500ms }
            spec: &large
              nodeSelector: { type: hollow }
              containers:
                - name: ingester
                  image: wherry/echo:1
                  resources: { requests: { cpu: "20" } }
                  readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
    note: a node has 32 CPUs, so it fits one
  - until: { pods: app=lab-ingester, ready: 4 }
    name: healthy

  - apply:
      - { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: lab-high }, value: 1000 }
      - { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: lab-medium }, value: 100, globalDefault: true }
    phase: fault
    note: A medium PriorityClass becomes the default. The running ingesters keep priority 0.
  - assert: { pods: app=lab-ingester, ready: 4 }
    for: 2s
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-new }
        spec:
          selector: { matchLabels: { app: lab-new } }
          template: { metadata: { labels: { app: lab-new } }, spec: *large }
    name: deployed
    phase: fault
    note: A new installation adds one pod, which names no class and fits on no node.
  - until: { pods: app=lab-ingester, ready: 0 }
    within: 30s
    name: down
    phase: impact
    note: No ingester is ready. One new pod has cost all four.

  - run: >-
      patch deployment lab-ingester -p '{"spec":{"template":{"spec":{"priorityClassName":"lab-high"}}}}'
    name: repaired
    phase: recovery
    note: An operator gives the ingesters the high class.
  - until: { pods: app=lab-ingester, ready: 4 }
    within: 180s
    name: whole
  - assert: { pods: app=lab-new, ready: 0 }
    for: 2s
    phase: recovery
    note: All four ingesters are ready, and it is the new pod that waits for room.
  - run: delete deployment lab-ingester lab-new
    phase: cleanup
  - run: delete priorityclass lab-high lab-medium
expect:
  - name: from one new pod until no ingester is ready
    from: deployed
    to: down
    atMost: 30s
  - name: from the repair until all ingesters are ready
    from: repaired
    to: whole
    atMost: 120s
