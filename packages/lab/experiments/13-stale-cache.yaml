title: A controller restarts and reads an API server that lags behind
summary: >-
  The controller-manager restarted and read outdated pods from a lagging API server. The StatefulSet's pod still never
  ran twice, because its name is fixed and can exist only once.
description: |
  API servers answer watches from the watch cache, which may be stale. A controller that has just started has no
  other information, and might start a second copy of a pod that still runs. For a StatefulSet this cannot happen: each
  pod has a fixed name, and the API server rejects a name that already exists.
cluster: { nodes: 1 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: lab-one }
        spec:
          serviceName: lab-one
          replicas: 1
          selector: { matchLabels: { app: lab-one } }
          template:
            metadata: { labels: { app: lab-one } }
            spec: { containers: [{ name: one, image: "wherry/echo:1" }] }
  - until: { pods: app=lab-one, ready: 1 }
    within: 90s
  - fault: stale-cache
    target: apiserver
    delay: 10s
    for: 60s
    name: stale
  - run: delete pod lab-one-0 --wait=false
    name: deleted
  - fault: kill
    target: controller-manager
    for: 1s
  - wait: 8s
  - stop: stale
    name: fresh
  - until: { pods: app=lab-one, ready: 1 }
    within: 90s
    name: whole
  - delete: statefulsets/lab-one
    phase: cleanup
expect:
  - name: from when the server has caught up until the one pod is ready
    from: fresh
    to: whole
    atMost: 45s
    upstream: at most one pod for each name, at any time
    source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
