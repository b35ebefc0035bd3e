title: A rollout to an image that does not exist, and a node lost meanwhile
summary: >-
  A rollout to a missing image stalled, because its new pods never became ready. Old pods went on serving, and were even
  recreated when their node died. Nothing rolled back by itself.
description: |
  A Deployment replaces a few pods at a time and continues only when the new ones are ready. These never are, so the
  rollout stalls and most old pods keep serving. There is no automatic rollback. After its progress deadline (600 s by
  default, 20 s here) the Deployment reports ProgressDeadlineExceeded.

  If a node dies meanwhile, its old pods are recreated from the old template, which works.
cluster: { nodes: 2 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-roll }
        spec:
          replicas: 4
          selector: { matchLabels: { app: lab-roll } }
          template:
            metadata: { labels: { app: lab-roll } }
            spec:
              # By default a pod stays on an unreachable node for 300 s.
              tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }]
              containers: [{ name: echo, image: "wherry/echo:1", imagePullPolicy: Never }]
  - until: { pods: app=lab-roll, ready: 4 }
    within: 90s
  - run: expose deployment lab-roll --type NodePort --port 80 --target-port 8080
  - traffic: default/lab-roll
    name: users
  - until: { traffic: users, is: succeeding }
  - run: >-
      patch deployment lab-roll -p '{"spec":{"progressDeadlineSeconds":20}}'
    phase: setup
    note: Four pods serve users' requests.
  - run: set image deployment/lab-roll echo=wherry/echo:none
    name: broken
    phase: fault
    note: The Deployment gets an image that does not exist.
  - assert: { traffic: users, is: succeeding }
    for: 8s
  - assert: { pods: app=lab-roll, ready: 3 }
    for: 5s
    phase: impact
    note: Three old pods still serve, since at most a quarter may be missing (maxUnavailable).
  - run: rollout status deployment/lab-roll --timeout=60s
    fails: true
    matches: exceeded its progress deadline
    name: stuck
    phase: detection
    note: The Deployment reports ProgressDeadlineExceeded.
  - fault: kill-node
    target: node-2
    for: 15m
    name: died
    phase: fault
    note: node-2 loses power.
  - until: { pods: app=lab-roll, ready: 3, notOnNode: node-2 }
    within: { upstream: 150s, fast: 60s }
    phase: reaction
    note: Three pods of the old template are ready on the other node.
  - until: { traffic: users, is: succeeding }
  - stop: died
  - until: { node: node-2, ready: true }
    within: 120s
  - run: rollout undo deployment/lab-roll
    name: undone
    phase: recovery
    note: An operator undoes the rollout.
  - until: { pods: app=lab-roll, ready: 4 }
    name: whole
    phase: recovery
    note: Four pods are ready.
  - stop: users
    phase: cleanup
  - run: delete deployment,service lab-roll
expect:
  - name: until ProgressDeadlineExceeded, with a deadline of 20 s
    from: broken
    to: stuck
    atLeast: 18s
    atMost: 40s
    upstream: after progressDeadlineSeconds without progress, 600 by default
    source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#progress-deadline-seconds
  - name: from the rollback until all four are ready
    from: undone
    to: whole
    atMost: 45s
    upstream: as long as one pod needs to start
    source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
