title: A rollout gets stuck
summary: >-
  A rollout stalled, because its new pods never passed their readiness probe. Three old pods went on serving. The
  Deployment reported the failure, and did not roll back.
description: |
  A Deployment of four pods may have one pod too many and one too few during a rollout. It removes further old pods only
  when new ones are ready. If those never are, three old pods go on serving. After its progress deadline (600 s by
  default, {{deadline}} s here) the Deployment reports the failure, and does nothing about it.
parameters:
  deadline: 30 # progressDeadlineSeconds, from 10
  timeout: 90s # of "rollout status"; must be longer than the deadline
assumesDefaults: true
cluster: { nodes: 2 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-web }
        spec:
          replicas: 4
          selector: { matchLabels: { app: lab-web } }
          template:
            metadata: { labels: { app: lab-web } }
            spec:
              containers:
                - { name: echo, image: "wherry/echo:1", readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 } }
  - until: { pods: app=lab-web, ready: 4 }
    within: 90s
  - run: expose deployment lab-web --type NodePort --port 80 --target-port 8080
  - run: >-
      patch deployment lab-web -p '{"spec":{"progressDeadlineSeconds":{{deadline}}}}'
  - traffic: default/lab-web
    name: users
  - until: { traffic: users, is: succeeding }
    phase: setup
    note: Four pods serve users' requests.
  - run: set env deployment/lab-web PORT=9090
    name: changed
    phase: fault
    note: The new pods listen on the port 9090, and their readiness probe asks 8080.
  - until: { object: deployments/default/lab-web, contains: { status: { replicas: 5, updatedReplicas: 2, readyReplicas: 3 } } }
    phase: reaction
    note: The Deployment has removed one old pod and created two new ones, which do not become ready.
  - assert: { traffic: users, is: succeeding }
    for: 10s
  - run: rollout status deployment/lab-web --timeout={{timeout}}
    fails: true
    matches: exceeded its progress deadline
    name: stuck
    phase: detection
    note: The Deployment reports ProgressDeadlineExceeded.
  - assert: { object: deployments/default/lab-web, contains: { status: { replicas: 5, updatedReplicas: 2, readyReplicas: 3 } } }
    for: 10s
    phase: impact
    note: Nothing is rolled back, and three old pods still serve.
  - run: rollout undo deployment/lab-web
    note: An operator undoes the rollout.
  - until: { pods: app=lab-web, ready: 4 }
    within: 90s
    phase: recovery
    note: After "rollout undo", four pods are ready again.
  - stop: users
expect:
  - name: until ProgressDeadlineExceeded, with a deadline of {{deadline}} s
    from: changed
    to: stuck
    atLeast: 28s
    atMost: 50s
    upstream: after progressDeadlineSeconds without progress, 600 by default
    source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#progress-deadline-seconds
