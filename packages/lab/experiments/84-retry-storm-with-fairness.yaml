title: Priority and Fairness ends a retry storm
summary: >-
  A restart of the API server made 150 impatient clients list at once. Priority and Fairness let only a few lists run at
  a time and rejected the rest, so those few finished, and every client had its turn.
description: |
  This is retry-storm with API Priority and Fairness, and with as few seats as fit a fifth of a core. Only a few lists
  run at a time, so they are done before their clients give up. A request waits in the queue for at most a quarter of its
  timeout, and then gets 429, which costs the server little. While rejections go on, Retry-After doubles.

  The number of seats matters. The default of 600 suits a large machine, and would let too many lists run at once here.
parameters:
  clients: 150
  cpu: 20 # the API server's share of a core, in percent
  timeout: 6s # after which a client gives up its list
  retry: 1s # after which it tries again
  seats: 3 # --max-requests-inflight; the server has two more for writes
assumesDefaults: true
steps:
  - run: up --kube-apiserver-arg max-requests-inflight={{seats}} --kube-apiserver-arg max-mutating-requests-inflight=2
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-crowd, labels: { lab: data } }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-crowd }]
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-data-$n, labels: { lab: data } }, data: { text: $padding } }
    times: 6
    padding: 1000
  - clients: '{{clients}}'
    pattern: informer
    request: /api/v1/namespaces/default/configmaps
    timeout: '{{timeout}}'
    retry: '{{retry}}'
    over: 30s
    name: agents
  - until: { clients: agents, are: succeeding }
    within: 120s
  - fault: limit-cpu
    target: apiserver
    percent: '{{cpu}}'
    for: 30m
    name: limit
  - assert: { clients: agents, are: succeeding }
    for: 5s
    phase: setup
    note: >-
      {{clients}} clients watch 6 MB of ConfigMaps. The API server has {{cpu}} % of a core, and {{seats}} + 2 seats.
  - fault: kill
    target: apiserver
    for: 1s
    name: killed
    phase: fault
    note: The API server is killed. A second later it begins to start, which is slow on its share of a core.
  - until: { fact: a client listed again }
    within: 120s
    name: relisted
    phase: reaction
    note: The new server has no history, so each watch gets 410 and its informer lists again.
  - until: { fact: a client got 429, since: relisted }
    assumesDefaults: true
    phase: reaction
    note: The server turns away the lists for which it has no seat.
  - until: { clients: agents, are: succeeding }
    assumesDefaults: true
    within: 400s
    name: passed
    phase: recovery
    note: Every informer has had its turn.
  - stop: agents
    phase: cleanup
  - stop: limit
  - until: { fact: scheduler listed again, since: killed }
    assumesDefaults: true
    within: 300s
  - until: { fact: controller-manager listed again, since: killed }
    assumesDefaults: true
    within: 300s
  - run: delete configmaps,clusterrolebindings -l lab=data
  - run: up --kube-apiserver-arg max-requests-inflight- --kube-apiserver-arg max-mutating-requests-inflight-
expect:
  - name: from the first new list until all informers watch again
    from: relisted
    to: passed
