title: The same flood, with and without priority and fairness
description: |
  Without API Priority and Fairness the API server only limits the number of concurrent reads and writes, and answers
  429 above that, regardless of the client. One busy client can then use up the capacity that the scheduler needs to
  renew its Lease. The limits are low here, and equal in both runs, so that a small machine can reach them.
  Administrators (system:masters) are exempt either way.
cluster: { failures: upstream }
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
  - clients: 500
    request: /api/v1/configmaps
    name: flood
  - until: { clients: flood, status: 429 }
    within: 120s
  - assert:
      run: &look get --raw /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler --as system:kube-scheduler
      matches: holderIdentity
    for: 15s
    note: the flooding clients are rejected, the scheduler never
  - stop: flood

  - run: up --kube-apiserver-arg enable-priority-and-fairness=false
  - clients: 500
    request: /api/v1/configmaps
    name: unfair
  - until: { clients: unfair, status: 429 }
    within: 120s
    name: full
  - until: { run: *look, matches: Too many requests }
    name: refused
    note: now the scheduler is rejected like any other client
  - wait: 5s
    name: later
  - stop: unfair

  - run: >-
      up --kube-apiserver-arg enable-priority-and-fairness-
      --kube-apiserver-arg max-requests-inflight- --kube-apiserver-arg max-mutating-requests-inflight-
  - run: delete configmaps -l lab=much
  - delete: clusterrolebindings/lab-crowd
expect:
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
