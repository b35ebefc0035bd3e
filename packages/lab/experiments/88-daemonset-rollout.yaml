title: The rollout of a DaemonSet takes the control plane over its limits
summary: >-
  400 new agents listed at once, and the API server ran out of memory. The nodes' heartbeats failed with it, although
  they had nothing to do with the rollout.
description: |
  A DaemonSet puts one client of the API on every node, so its cost grows with the cluster, and a new one starts on all
  nodes at once. If each of its pods lists something large, the API server gets as many lists as there are nodes within
  seconds. Here they take more memory than it has. It is killed, and with it go the heartbeats of all nodes and the Leases
  of the scheduler and the controller-manager, none of which had anything to do with the rollout.
incident:
  where: Reddit, 2024
  source: https://www.reddit.com/r/RedditEng/search/?q=Unseen+Catalyst
  read: >-
    only the opening of "Unseen Catalyst". It says that a DaemonSet's rollout pushed the control plane over its limits,
    and that a cascading failure followed.
  differences: >-
    That the limit is memory and the load is lists is the replay's guess, and the repair is its choice. 400 informers stand
    for the DaemonSet's pods, and three clients that send heartbeats for the nodes. Priority and Fairness is switched off.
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
  - clients: 3
    pattern: heartbeat
    name: lab-node
  - until: { clients: lab-node, are: succeeding }
  - fault: limit-memory
    target: apiserver
    memory: +200Mi
    for: 30m
    name: limit
    phase: setup
    note: Three nodes send heartbeats. The API server has 200 MiB to spare.
  - clients: 400
    pattern: informer
    request: /api/v1/namespaces/default/configmaps
    name: agents
    phase: fault
    note: The DaemonSet is rolled out, and all its pods list at once.
  - until: { fact: apiserver ran out of memory }
    name: killed
    phase: impact
    note: The API server is killed for its memory.
  - until: { clients: lab-node, are: failing }
    phase: impact
    note: The nodes' heartbeats fail.
  - stop: agents
    phase: recovery
    note: An operator removes the DaemonSet.
  - until: { clients: lab-node, are: succeeding }
    within: 120s
    name: recovered
  - stop: lab-node
    phase: cleanup
  - stop: limit
  - until: { fact: scheduler listed again, since: killed }
    within: 300s
  - until: { fact: controller-manager listed again, since: killed }
    within: 300s
  - run: delete nodes -l lab=lab-node
  - run: delete configmaps,clusterrolebindings -l lab=data
  - run: up --kube-apiserver-arg enable-priority-and-fairness-
expect:
  - name: until the nodes' heartbeats succeed again
    from: killed
    to: recovered
    atLeast: 8s
