title: One client floods the API server
summary: >-
  One user flooded the API server with lists. Priority and Fairness rejected the excess with 429, and the scheduler kept
  its Lease, because its requests have seats of their own.
description: |
  One client with hundreds of concurrent requests can starve a control plane. API Priority and Fairness assigns requests
  to priority levels, each with its own seats, so nodes and leader elections never queue behind ordinary users. Within a
  level the busiest flow waits longest; when its queue is full, the response is 429 with Retry-After. With
  --enable-priority-and-fairness=false all requests share one limit.
steps:
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-crowd }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-crowd }]
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-much-$n }, data: { text: $padding } }
    times: 100
    padding: 1
  - run: get lease kube-scheduler -n kube-system -o jsonpath={.spec.leaseTransitions}
    saveAs: leaders
  - clients: 500
    request: /api/v1/configmaps
    name: flood
    phase: fault
    note: 500 clients of one user list ConfigMaps without a pause.
  - until: { clients: flood, status: 429 }
    within: 120s
    name: refused
    phase: reaction
    note: The server answers some of them with 429.
  - wait: 20s
    note: longer than a lease lasts
    name: survived
  - run: get lease kube-scheduler -n kube-system -o jsonpath={.spec.leaseTransitions}
    matches: ^{{leaders}}$
    phase: impact
    note: The scheduler's lease was renewed in the middle of the flood.
  - until: { clients: flood, status: 200 }
    within: 120s
  - stop: flood
  - delete: clusterrolebindings/lab-crowd
    phase: cleanup
expect:
  - name: longest time without an acknowledged write of an administrator
    measure: writeGap
    from: refused
    to: survived
    atMost: 10s
    upstream: administrators (system:masters) are exempt
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
