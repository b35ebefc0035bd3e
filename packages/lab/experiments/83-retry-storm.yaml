title: An outage goes on long after its cause has ended
summary: >-
  A restart of the API server made 150 clients list at once. On a fifth of a core the lists outlasted their timeout, so
  the clients gave up and tried again. Those retries kept the outage going long after the restart.
description: |
  These informers give up a list after 6 s and try again a second later, and the API server has no Priority and Fairness.
  All is well for as long as they watch. After a restart they all list at once and share the processor, so none is done
  in 6 s. All give up, the server's work is lost, and all begin again. The server is fully busy and serves almost nobody.

  The restart is over. What keeps the outage going is the retries, so waiting does not end it, and another restart
  would not either. Less load does. The experiments retry-storm-with-fairness, retry-storm-with-back-off and
  retry-storm-with-few-clients each change one thing, and --mitigation history-at-start removes the trigger.
parameters:
  clients: 150
  cpu: 20 # the API server's share of a core, in percent
  timeout: 6s # after which a client gives up its list
  retry: 1s # after which it tries again
assumesDefaults: true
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
      {{clients}} clients watch 6 MB of ConfigMaps. The API server has {{cpu}} % of a core, which is plenty for that.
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
  - until: { fact: a client timed out }
    assumesDefaults: true
    name: storm
    phase: detection
    note: With all lists in progress at once, they take longer than their clients wait.
  - assert: { clients: agents, are: failing }
    assumesDefaults: true
    for: 45s
    name: still
    phase: impact
    note: The server is back, and most informers get no list.
  - stop: agents
    phase: recovery
    note: An operator stops the clients.
  - stop: limit
    phase: cleanup
  - until: { fact: scheduler listed again, since: killed }
    assumesDefaults: true
    within: 300s
  - until: { fact: controller-manager listed again, since: killed }
    assumesDefaults: true
    within: 300s
  - run: delete configmaps,clusterrolebindings -l lab=data
  - run: up --kube-apiserver-arg enable-priority-and-fairness-
expect:
  - name: lists that fail during the storm
    measure: errorRate
    of: agents
    from: storm
    to: still
    atLeast: 90%
