title: After a restart, every client lists at once
summary: >-
  The API server was restarted, and so had no history to resume watches from. All 200 clients listed their objects at
  once. None abandoned its list, and they backed off after errors, so the herd passed by itself.
description: |
  Two hundred informers that only watch cost an API server next to nothing, so a small server is enough for them. A
  server that has just started has no history, though. Every watch gets 410, and every informer lists all its objects again.
  The server then has to do in seconds the work that it was given over twenty, when the clients started one by one.

  This herd passes. The clients wait for their answers and back off after errors, so each list that is served is one
  client less. With --mitigation history-at-start they resume their watches, and there is no herd.
parameters:
  clients: 200
  cpu: 20 # the API server's share of a core, in percent
assumesDefaults: true
steps:
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-crowd, labels: { lab: data } }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-crowd }]
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-data-$n, labels: { lab: data } }, data: { text: $padding } }
    times: 40
    padding: 150
  - clients: '{{clients}}'
    pattern: informer
    request: /api/v1/namespaces/default/configmaps
    over: 20s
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
      {{clients}} clients watch 6 MB of ConfigMaps. The API server has {{cpu}} % of a core, which is plenty for that.
  - fault: kill
    target: apiserver
    for: 5s
    name: killed
    phase: fault
    note: The API server is killed. Five seconds later it begins to start, which is slow on its share of a core.
  - until: { fact: a client listed again }
    within: 120s
    name: relisted
    phase: reaction
    note: The new server has no history, so each watch gets 410 and its informer lists again.
  - until: { clients: agents, are: succeeding }
    assumesDefaults: true
    within: 300s
    name: passed
    phase: recovery
    note: Every informer has its list, and watches again. Nobody had to step in.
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
expect:
  - name: from the first new list until all informers watch again
    from: relisted
    to: passed
    atLeast: 3s
    upstream: after 410 a client has to list again
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
