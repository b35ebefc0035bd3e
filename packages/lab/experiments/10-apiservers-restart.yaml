title: All API servers restart, one after the other
summary: >-
  Both API servers were restarted, one after the other. A new server has no history of events, so watches could not
  resume, and their clients had to list again.
description: |
  An upgrade restarts API servers one at a time. A watching client sees its connection close, connects to the other
  server, and asks to resume from its last resourceVersion. But a server that has just started has no events from before
  its start, and the last resourceVersion of a quiet resource is older than that. The watch gets 410, and its client
  lists again. So a restart is followed by lists from nearly every informer of the cluster at once.

  With --mitigation history-at-start a starting server loads recent events, and nobody lists.
cluster: { apiservers: 2 }
steps:
  - until: { endpoints: default/kubernetes, count: 2 }
  - run: get --raw /apis/apps/v1/statefulsets
    matches: '"resourceVersion": ?"(\d+)"'
    saveAs: version
  - wait: [1s, 2s]
  - fault: kill
    target: apiserver-1
    for: 1s
    name: first
  - wait: 2s
  - until: { run: status, matches: 'apiserver-1 .* healthy' }
    within: 120s
  - wait: 3s
    note: the load balancer needs a health check to take the server back
  - fault: kill
    target: apiserver-2
    for: 5m
    name: second
  - until: { run: 'get --raw /apis/apps/v1/statefulsets?watch=true&timeoutSeconds=1&resourceVersion={{version}}', matches: too old resource version }
    within: 20s
    phase: impact
    note: A watch from before the restart gets 410, although no StatefulSet has changed.
  - wait: 8s
    name: listed
  - stop: second
  - until: { run: status, matches: 'apiserver-2 .* healthy' }
    within: 120s
expect:
  - name: lists of StatefulSets on the server that was restarted first
    metric: apiserver_request_total{verb="LIST",resource="statefulsets"}
    daemon: apiserver-1
    to: listed
    atLeast: 1
    upstream: after 410 Gone a client must clear its cache and list again
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
  - name: longest time without an acknowledged write
    measure: writeGap
    from: first
    to: listed
    atMost: 5s
    upstream: no interruption behind a load balancer
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
