title: A rollout to an image that does not exist, and a node lost meanwhile
learn: |
  A Deployment replaces a few pods at a time and continues only when the new ones are ready. These never are, so the
  rollout stalls and most old pods keep serving. There is no automatic rollback. After its progress deadline (600 s by
  default, 20 s here) the Deployment reports ProgressDeadlineExceeded.

  If a node dies meanwhile, its old pods are recreated from the old template, which works.
cluster: { nodes: 2 }
steps:
  - run: create deployment lab-roll --image wherry/echo:1 --replicas 4
  - until: { pods: app=lab-roll, ready: 4 }
    within: 90s
  - run: expose deployment lab-roll --type NodePort --port 80 --target-port 8080
  - traffic: default/lab-roll
    as: users
  - until: { traffic: users, is: answered }
  - run: >-
      patch deployment lab-roll -p '{"spec":{"progressDeadlineSeconds":20}}'
  - run: set image deployment/lab-roll echo=wherry/echo:none
    as: broken
  - holds: { traffic: users, is: answered }
    for: 8s
  - holds: { pods: app=lab-roll, ready: 3 }
    for: 5s
    note: a quarter may be missing at most (maxUnavailable)
  - run: rollout status deployment/lab-roll --timeout=60s
    fails: true
    says: exceeded its progress deadline
    as: stuck
  - fault: kill-node
    target: node-2
    for: 15m
    as: died
  - until: { pods: app=lab-roll, ready: 3, notOnNode: node-2 }
    within: { upstream: 420s, fast: 60s }
  - until: { traffic: users, is: answered }
  - mend: died
  - run: rollout undo deployment/lab-roll
    as: undone
  - until: { pods: app=lab-roll, ready: 4 }
    as: whole
  - mend: users
  - run: delete deployment,service lab-roll
expect:
  - what: until ProgressDeadlineExceeded, with a deadline of 20 s
    from: broken
    to: stuck
    atLeast: 18s
    atMost: 40s
    upstream: after progressDeadlineSeconds without progress, 600 by default
    source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#progress-deadline-seconds
  - what: from the rollback until all four are ready
    from: undone
    to: whole
    atMost: 45s
    upstream: as long as one pod needs to start
    source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
