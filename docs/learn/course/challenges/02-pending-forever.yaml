title: New pods stay Pending, and no event says why
difficulty: easy
complaint: |
  I scaled the Deployment "blog" in the namespace "blog" from one pod to three. The old pod is fine, but the new ones just
  sit there, Pending. The nodes are almost empty. I need all three, and I don't want to call you for every new pod.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: blog } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: blog, namespace: blog }
        spec:
          replicas: 1
          selector: { matchLabels: { app: blog } }
          template:
            metadata: { labels: { app: blog } }
            spec:
              containers: [{ name: blog, image: "example/blog:1" }]
  - until: { pods: app=blog, namespace: blog, ready: 1 }
  - run: daemon kill scheduler-1
  - run: scale deployment blog -n blog --replicas 3
  - until: { object: deployments/blog/blog, contains: { status: { replicas: 3 } } }
check:
  - symptom: There is no longer a Deployment "blog" with three replicas.
    steps:
      - assert: { object: deployments/blog/blog, contains: { spec: { replicas: 3 } } }
  - symptom: New pods stay Pending.
    steps:
      # A new scheduler waits until the Lease of the old one has expired.
      - { until: { object: deployments/blog/blog, contains: { status: { readyReplicas: 3 } } }, within: 30s }
  - symptom: The three pods run, but the next new one stays Pending again, unless it has a nodeName.
    steps:
      - assert: { daemon: scheduler-1, state: running }
      - { until: { leader: scheduler }, within: 30s }
      - run: delete pods -n blog -l app=blog --timeout 30s
      - { until: { pods: app=blog, namespace: blog, ready: 3 }, within: 15s }
hints:
  - Run "wherry describe pods -n blog --show-events=true". A pod that fits on no node has a FailedScheduling event. Do the Pending ones?
  - No event means that nothing has tried to place the pod. Which component does that, and what does "wherry status" say about it?
  - The scheduler's process is gone, and nothing restarts a daemon that was killed. See "wherry daemon --help".
solution:
  cause: |
    The scheduler had died. Controllers still created pods and running pods were not affected, but nothing bound new pods
    to nodes, or wrote an event about them. The new process waits 15 seconds for the old one's Lease to expire before it
    schedules.
  commands:
    - wherry daemon start scheduler-1
    - wherry wait deployment/blog -n blog --for 'jsonpath={.status.readyReplicas}=3' --timeout 2m
