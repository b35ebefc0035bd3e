title: Back-off ends a retry storm
summary: >-
  A restart of the API server made 150 impatient clients list at once. They waited longer after each failure, so their
  lists drifted apart until each could finish.
description: |
  This is retry-storm with the back-off of client-go in the place of a fixed pause. After each failure an informer waits
  twice as long, up to 30 s, and adds a random part of up to as much again. The lists become rarer and drift apart, until
  they are few enough at a time to be done within their timeout. The price is that the last client waits for minutes.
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
  - clients: 150
    pattern: informer
    request: /api/v1/namespaces/default/configmaps
    timeout: 6s
    over: 30s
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
    note: 150 clients watch 6 MB of ConfigMaps. The API server has a fifth of a core, which is plenty for that.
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
    note: The retries have spread out, and every informer has its list.
  - stop: agents
    phase: cleanup
  - stop: limit
  - until: { fact: scheduler listed again, since: killed }
    within: 300s
  - until: { fact: controller-manager listed again, since: killed }
    within: 300s
  - run: delete configmaps,clusterrolebindings -l lab=data
  - run: up --kube-apiserver-arg enable-priority-and-fairness-
