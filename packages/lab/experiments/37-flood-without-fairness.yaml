title: The same flood, with and without priority and fairness
learn: |
  Without priority and fairness an API server only counts: so many reads at once, so many writes, and 429 for whoever comes then. It does
  not ask who that is. So one careless client takes the seats that a scheduler needs to look at its lease. The server has few seats
  here, the same both times, so that a small machine can fill them. Administrators (system:masters) get through either way.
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
  - crowd: 500
    request: /api/v1/configmaps
    as: flood
  - until: { crowd: flood, answered: 429 }
    within: 120s
  - holds:
      run: &look get --raw /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler --as system:kube-scheduler
      says: holderIdentity
    for: 15s
    note: the crowd is refused, the scheduler never
  - mend: flood

  - run: up --kube-apiserver-arg enable-priority-and-fairness=false
  - crowd: 500
    request: /api/v1/configmaps
    as: unfair
  - until: { crowd: unfair, answered: 429 }
    within: 120s
    as: full
  - until: { run: *look, says: Too many requests }
    as: refused
    note: now the scheduler is one of the crowd
  - wait: 5s
    as: later
  - mend: unfair

  - run: >-
      up --kube-apiserver-arg enable-priority-and-fairness-
      --kube-apiserver-arg max-requests-inflight- --kube-apiserver-arg max-mutating-requests-inflight-
  - run: delete configmaps -l lab=much
  - delete: clusterrolebindings/lab-crowd
expect:
  - what: without fairness, until the scheduler is refused too
    from: full
    to: refused
    atMost: 15s
    upstream: the limits on requests in flight do not tell important requests from others
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
  - what: without fairness, longest time without an acknowledged write of an administrator
    measure: pause
    from: full
    to: later
    atMost: 10s
    upstream: administrators (system:masters) wait for nobody
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
