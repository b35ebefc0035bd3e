title: One watcher does not keep up
summary: >-
  A client read its watch too slowly. The API server closed that watch, because it cannot buffer events without limit.
description: |
  An API server sends each change to thousands of watchers. A slow watcher must not delay the others, and the server
  cannot buffer without limit for it. Once its connection is full, a few dozen events may wait for it. Then it has at most
  100 ms to make room, or the server closes its watch. The client gets no error, and resumes from its last event.

  With --mitigation patient-watchers it may stay behind for as long as the history has its events.
steps:
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-crowd }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-crowd }]
  - until: { run: auth can-i watch configmaps --as lab-crowd, matches: ^yes }
  - clients: 1
    request: /api/v1/namespaces/default/configmaps?watch=true
    slowRead: true
    name: slow
    phase: fault
    note: A client watches ConfigMaps, and reads slowly.
  - wait: 2s
    name: begun
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-large-$n, labels: { lab: large } }, data: { text: $padding } }
    times: 80
    padding: 250
    phase: fault
    note: More is written than its connection and the server's buffers hold.
  - wait: 3s
    name: written
  - stop: slow
  - run: delete configmaps -l lab=large
    phase: cleanup
  - delete: clusterrolebindings/lab-crowd
expect:
  - name: watchers of ConfigMaps that the API server has closed
    metric: apiserver_terminated_watchers_total{resource="configmaps"}
    to: written
    atLeast: 1
  - name: longest time without an acknowledged write
    measure: writeGap
    from: begun
    to: written
    atMost: 5s
    upstream: others notice nothing
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
