title: The same flood, with and without priority and fairness
summary: >-
  The same flood hit the API server twice. With Priority and Fairness only the flood got 429. Without it the scheduler's
  requests did too, because all clients share one limit.
description: |
  Without API Priority and Fairness the API server only limits the number of concurrent reads and writes, and answers
  429 above that, regardless of the client. One busy client can then use up the capacity that the scheduler needs to
  renew its Lease. The limits are low here, and equal in both runs, so that a small machine can reach them.
  Administrators (system:masters) are exempt either way.
steps:
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-crowd }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-crowd }]
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-much-$n, labels: { lab: much } }, data: { text: $padding } }
    times: 100
    padding: 1
  - run: up --kube-apiserver-arg max-requests-inflight=5 --kube-apiserver-arg max-mutating-requests-inflight=20
    phase: setup
    note: The API server admits few requests at a time.
  - clients: 500
    request: /api/v1/configmaps
    name: flood
    phase: fault
    note: 500 clients list ConfigMaps without a pause.
  - until: { clients: flood, status: 429 }
    within: 120s
    phase: reaction
    note: The flood gets 429.
  - clients: 1
    request: &lease /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler
    user: system:kube-scheduler
    name: protected
    note: it asks as the scheduler does, but does not try again after a 429
  - wait: 15s
    name: fair
    note: the flooding clients are rejected, the scheduler never
  - stop: protected
  - stop: flood

  - run: up --kube-apiserver-arg enable-priority-and-fairness=false
    phase: fault
    note: The API server is restarted without Priority and Fairness.
  - clients: 500
    request: /api/v1/configmaps
    name: unfair
    phase: fault
    note: The flood begins again.
  - until: { clients: unfair, status: 429 }
    within: 120s
    name: full
  - clients: 1
    request: *lease
    user: system:kube-scheduler
    name: exposed
  - until: { clients: exposed, status: 429 }
    name: refused
    phase: impact
    note: Now the scheduler is rejected like any other client.
  - wait: 5s
    name: later
  - stop: exposed
  - stop: unfair

  - run: >-
      up --kube-apiserver-arg enable-priority-and-fairness-
      --kube-apiserver-arg max-requests-inflight- --kube-apiserver-arg max-mutating-requests-inflight-
    phase: cleanup
  - run: delete configmaps -l lab=much
  - delete: clusterrolebindings/lab-crowd
expect:
  - name: with fairness, requests of the scheduler that fail
    measure: errorRate
    of: protected
    from: protected
    to: fair
    atMost: 0%
    upstream: leader election has a priority level of its own
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
  - name: without fairness, until the scheduler is refused too
    from: full
    to: refused
    atMost: 45s
    upstream: the limits on requests in flight do not tell important requests from others
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
  - name: without fairness, longest time without an acknowledged write of an administrator
    measure: writeGap
    from: full
    to: later
    atMost: 10s
    upstream: administrators (system:masters) are exempt
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
