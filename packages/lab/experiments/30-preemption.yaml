title: A high-priority pod preempts others
summary: >-
  A pod of high priority fitted nowhere, so the scheduler deleted a pod of lower priority. That one's replacement
  displaced a third, which stayed Pending.
description: |
  When a pod fits on no node, the scheduler looks for a node where it would fit without some lower-priority pods, and
  deletes those. They terminate gracefully, are recreated, and preempt pods below them in turn, so one new pod can
  displace pods on other nodes. The pod with the lowest priority stays Pending.
cluster: { nodes: 2 }
steps:
  - apply:
      - { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: lab-high }, value: 1000 }
      - { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: lab-middle }, value: 100 }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-low }
        spec:
          selector: { matchLabels: { app: lab-low } }
          template:
            metadata: { labels: { app: lab-low } }
            spec:
              nodeSelector: { kubernetes.io/hostname: node-2 }
              containers: [{ name: web, image: "wherry/echo:1", ports: [{ containerPort: 8080, hostPort: 18080 }] }]
    note: only one pod per node can use a hostPort
  - until: { pods: app=lab-low, ready: 1 }
    within: 90s
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-middle }
        spec:
          selector: { matchLabels: { app: lab-middle } }
          template:
            metadata: { labels: { app: lab-middle } }
            spec:
              priorityClassName: lab-middle
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1, node-2] }] }]
              containers: [{ name: web, image: "wherry/echo:1", ports: [{ containerPort: 8080, hostPort: 18080 }] }]
  - until: { pods: app=lab-middle, ready: 1, onNode: node-1 }
  - wait: 3s
    phase: setup
    note: Each node has room for one pod, and has one of low or middle priority.
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-high }
        spec:
          selector: { matchLabels: { app: lab-high } }
          template:
            metadata: { labels: { app: lab-high } }
            spec:
              priorityClassName: lab-high
              nodeSelector: { kubernetes.io/hostname: node-1 }
              containers: [{ name: web, image: "wherry/echo:1", ports: [{ containerPort: 8080, hostPort: 18080 }] }]
    name: wanted
    phase: fault
    note: A pod of high priority is created.
  - until: { pods: app=lab-high, ready: 1 }
    within: 90s
    name: placed
  - until: { pods: app=lab-middle, ready: 1, onNode: node-2 }
    within: 90s
    phase: reaction
    note: The preempted pod runs again, in the place of another.
  - assert: { pods: app=lab-low, ready: 0 }
    for: 3s
    phase: impact
    note: The pod of the lowest priority has no node.
  - run: delete deployment lab-low lab-middle lab-high
    phase: cleanup
  - run: delete priorityclass lab-middle lab-high
expect:
  - name: until the high-priority pod is ready
    from: wanted
    to: placed
    atMost: 60s
    upstream: after the grace period of the victims, at most 30 s by default
    source: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
