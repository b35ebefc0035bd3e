title: A restart makes all clients list, the lists exhaust the memory, and the server is restarted
summary: >-
  A restart of the API server made 400 clients list at once, which took more memory than it had. It was killed, and its
  next start met the same lists.
description: |
  Each list in progress holds memory. A server can have plenty for its clients while they watch, and far too little for
  all of them listing at once. After a restart they do just that, so the server is killed for its memory, and its next
  start is met by the same herd. The first restart is long over; the outage is now its own cause.

  The pause of one second between attempts was client-go's own, and it kept all clients in step. The report led to the
  back-off with jitter that client-go has today.
incident:
  where: Kubernetes issue 87794, 2020
  source: https://github.com/kubernetes/kubernetes/issues/87794
  read: the description, and not the discussion.
  differences: >-
    There, the kubelets of 3,000 nodes killed one API server after another. Here 400 informers kill the only one. Priority
    and Fairness is switched off, since it was not yet in use then. The repair is the replay's choice.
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
    times: 3
    padding: 900
  - clients: 400
    pattern: informer
    request: /api/v1/namespaces/default/configmaps
    retry: 1s
    over: 60s
    name: agents
  - until: { clients: agents, are: succeeding }
    within: 120s
  - fault: limit-memory
    target: apiserver
    memory: +80Mi
    for: 30m
    name: limit
  - assert: { fact: apiserver ran out of memory, seen: false }
    for: 5s
    phase: setup
    note: 400 clients watch ConfigMaps. The API server has 80 MiB to spare.
  - fault: kill
    target: apiserver
    for: 1s
    name: killed
    phase: fault
    note: The API server is killed, and started again a second later.
  - until: { fact: apiserver ran out of memory }
    within: 120s
    name: first
    phase: impact
    note: All informers list at once, and the server is killed for its memory.
  - until: { fact: apiserver was restarted, since: first }
    name: restarted
  - until: { fact: apiserver ran out of memory, since: restarted }
    within: 120s
    name: second
    phase: impact
    note: After its back-off it starts, meets the same herd, and is killed again.
  - stop: agents
    name: stopped
    phase: recovery
    note: An operator stops the clients, and the next start lasts.
  - until: { writes: acknowledged }
    within: 120s
  - stop: limit
    phase: cleanup
  - until: { fact: scheduler listed again, since: stopped }
    within: 300s
  - until: { fact: controller-manager listed again, since: stopped }
    within: 300s
  - run: delete configmaps,clusterrolebindings -l lab=data
  - run: up --kube-apiserver-arg enable-priority-and-fairness-
expect:
  - name: from the restart until the server is killed for the second time
    from: killed
    to: second
    atLeast: 10s
