title: With few clients, a restart starts no retry storm
summary: >-
  A restart of the API server made five impatient clients list at once. Together their lists took less than their
  timeout, so no storm began.
description: |
  This is retry-storm with five informers in the place of 150. They are as badly written, but their lists together take
  less than the timeout. That is why a staging cluster does not show the storm, and why nothing warns of it in a growing
  cluster: the load of clients that watch is the same on both sides of the threshold.
steps:
  - run: up --kube-apiserver-arg enable-priority-and-fairness=false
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
  - clients: 5
    pattern: informer
    request: /api/v1/namespaces/default/configmaps
    timeout: 6s
    retry: 1s
    over: 2s
    name: agents
  - until: { clients: agents, are: succeeding }
    within: 120s
  - fault: limit-cpu
    target: apiserver
    percent: 20
    for: 30m
    name: limit
  - assert: { clients: agents, are: succeeding }
    for: 5s
    phase: setup
    note: Five clients watch 6 MB of ConfigMaps. The API server has a fifth of a core.
  - fault: kill
    target: apiserver
    for: 1s
    name: killed
    phase: fault
    note: The API server is killed. A second later it begins to start, which is slow on a fifth of a core.
  - until: { fact: a client listed again }
    within: 120s
    name: relisted
    phase: reaction
    note: The new server has no history, so each watch gets 410 and its informer lists again.
  - until: { clients: agents, are: succeeding }
    within: 400s
    name: passed
    phase: recovery
    note: All five have their list.
  - stop: agents
    phase: cleanup
  - stop: limit
  - until: { fact: scheduler listed again, since: killed }
    within: 300s
  - until: { fact: controller-manager listed again, since: killed }
    within: 300s
  - run: delete configmaps,clusterrolebindings -l lab=data
  - run: up --kube-apiserver-arg enable-priority-and-fairness-
expect:
  - name: from the first new list until all informers watch again
    from: relisted
    to: passed
    atMost: 40s
