title: When does a pod start whose volume comes after the kubelet has stopped waiting?
description: |
  A sync waits 123 s for the volumes. The mount of a missing ConfigMap is tried again about 64 s and 128 s after the pod's creation.
  The first attempt falls into that sync. The second falls into the back-off after it, so the pod then waits for the next sync.

  wherry lab run volume-mount-timeout.yaml --official all,kubelet --set late=55s,120s --seeds 3
parameters: { late: 120s }
cluster: { nodes: 1 }
steps:
  - wait: 5s
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: web, labels: { app: web } }
        spec:
          containers: [{ name: main, image: 'wherry/echo:1', volumeMounts: [{ name: settings, mountPath: /settings }] }]
          volumes: [{ name: settings, configMap: { name: settings } }]
  - wait: '{{late}}'
  - { run: create configmap settings, name: created }
  - { until: { pods: app=web, ready: 1 }, name: ready }
expect:
  - { name: from the ConfigMap's creation until the pod is ready, from: created, to: ready }
