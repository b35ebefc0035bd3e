title: A create times out, and nobody knows whether the pod exists
summary: >-
  Creating a pod timed out twice, once before the write and once after it. The controller cannot tell which and tries
  again, so the second time it made one pod too many.
description: |
  A timeout says nothing about the write: it may have been committed, or not. The ReplicaSet controller once assumed that
  it had, and waited for a pod that never came, so a replica stayed missing until something else changed. Since
  Kubernetes 1.18 it assumes the opposite, and tries again.

  Neither assumption is always right. If the pod was created and the cache does not show it yet, trying again makes one
  pod too many, which the controller deletes later. It prefers a surplus for a moment to a shortage for ever.
incident:
  where: Kubernetes issue 67662, 2018
  source: https://github.com/kubernetes/kubernetes/issues/67662
  read: the beginning of the description, and that of pull request 86140, which closed it.
  differences: >-
    The reported bug is repaired, so the replay shows what today's controller does after both kinds of timeout. Faults
    make the timeouts, where the report had a slow API server.
steps:
  - fault: refuse-requests
    target: &controller serviceaccount/kube-system/replicaset-controller
    resource: pods
    verb: create
    status: 504
    times: 1
    for: 5m
    name: refused
    phase: fault
    note: The controller's first create times out, and creates nothing.
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: lab-web }
        spec:
          replicas: 1
          selector: { matchLabels: { app: lab-web } }
          template:
            metadata: { labels: { app: lab-web } }
            spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
  - until: { run: get events --field-selector reason=FailedCreate, matches: lab-web }
  - until: { object: replicasets/default/lab-web, contains: { status: { replicas: 1 } } }
    name: retried
    phase: reaction
    note: The controller tries again, and the pod exists.
  - stop: refused

  - fault: stall-watch
    target: user/system:kube-controller-manager
    resource: pods
    for: 5m
    name: stalled
  - fault: lose-response
    target: *controller
    resource: pods
    verb: create
    times: 1
    for: 5m
    phase: fault
    note: Now a create is committed, but answered with a timeout, while the controller's cache lags.
  - run: scale replicaset lab-web --replicas 2
  - until: { run: "get pods -l app=lab-web -o name", matches: '^(pod/\S+\s*){3}$' }
    phase: impact
    note: The controller tries again, so there are three pods for two replicas.
  - stop: stalled
    phase: recovery
    note: The cache catches up, and the controller deletes one.
  - until: { run: "get pods -l app=lab-web -o name", matches: '^(pod/\S+\s*){2}$' }
  - delete: replicasets/lab-web
    phase: cleanup
expect:
  - name: until the create is repeated
    from: refused
    to: retried
    atMost: 20s
