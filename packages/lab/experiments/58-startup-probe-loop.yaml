title: A startup probe kills Prometheus before it has replayed its log
summary: >-
  A pod needed longer to start than its startup probe allowed, so the kubelet killed it at each attempt. Reverting the
  change did not help; a longer probe did.
description: |
  After a planned change, Prometheus did not come back. Its write-ahead log had grown, and replaying it took longer than
  the 15 minutes that the startup probe allowed. The kubelet killed it each time, and each time the replay began again.
  Reverting the change did not help, since only the restart mattered. After more than three hours without monitoring,
  the team allowed 30 minutes.

  A probe's budget, failureThreshold times periodSeconds, is tested only at a start. If the start takes longer as data
  grows, a healthy pod can already be unable to survive its next restart.
incident:
  where: UK Ministry of Justice, 2024
  source: https://github.com/ministryofjustice/cloud-platform/blob/0210e19f0c8b0cf34aa3f0346e3c5849ca4b1a58/runbooks/source/incident-log.html.md.erb
  differences: >-
    The pod runs on a hollow node, and an annotation sets how long it takes to start. The budget is 5 s, the replay of
    the log grows from 1 s to 10 s, and the repair allows 30 s.
cluster: { hollowNodes: 1 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-prometheus }
        spec:
          strategy: { type: Recreate }
          selector: { matchLabels: { app: lab-prometheus } }
          template:
            metadata: { labels: { app: lab-prometheus }, annotations: { hollow.wherry.io/ready-after: 1s } }
            spec:
              nodeSelector: { type: hollow }
              containers:
                - name: prometheus
                  image: wherry/echo:1
                  startupProbe: { httpGet: { path: /-/ready, port: 9090 }, periodSeconds: 1, failureThreshold: 5 }
  - until: { pods: app=lab-prometheus, ready: 1 }

  - run: >-
      patch deployment lab-prometheus -p
      '{"spec":{"template":{"metadata":{"annotations":{"hollow.wherry.io/ready-after":"10s"}},"spec":{"containers":[{"name":"prometheus","env":[{"name":"CHANGE","value":"planned"}]}]}}}}'
    name: changed
    phase: fault
    note: A planned change restarts Prometheus. Its log has grown, and now takes 10 s to replay.
  - until: { event: failed startup probe, logged: true }
    name: killed
  - until: { run: "get pods -l app=lab-prometheus -o jsonpath={..restartCount}", matches: '^[1-9]' }
  - assert: { pods: app=lab-prometheus, ready: 0 }
    for: 12s
    phase: impact
    note: Prometheus has been restarted, and does not become ready in the 10 s that it needs.
  - run: set env deployment/lab-prometheus CHANGE-
    phase: reaction
    note: An operator reverts the change.
  - until: { run: "get pods -l app=lab-prometheus -o jsonpath={..env}{..restartCount}", matches: '^[1-9]' }
    phase: impact
    note: The pod without the change is killed in the same way.

  - run: >-
      patch deployment lab-prometheus -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"prometheus","startupProbe":{"failureThreshold":30}}]}}}}'
    name: repaired
    phase: recovery
    note: The operator raises the probe's failureThreshold from 5 to 30.
  - until: { pods: app=lab-prometheus, ready: 1 }
    name: ready
    phase: recovery
    note: Prometheus has replayed its log, and is ready.
  - run: get pods -l app=lab-prometheus -o jsonpath={..restartCount}
    matches: ^0$
  - run: delete deployment lab-prometheus
    phase: cleanup
expect:
  - name: from the change until the kubelet kills the container
    from: changed
    to: killed
    atMost: 30s
  - name: from the repair until Prometheus is ready
    from: repaired
    to: ready
    atLeast: 6s
    atMost: 45s
