title: A telemetry agent on every node takes down the API, and then DNS
description: |
  A new telemetry service made every node send API requests whose cost grew with the size of the cluster. The staging cluster
  was too small to show it. In clusters with thousands of nodes the API servers were overwhelmed. Running pods do not
  need the API, but they found each other through DNS, which does. Cached records hid that for a while, and removing the
  service needed the API that it had taken down. The outage lasted more than four hours.

  When each of N nodes lists N nodes, the load grows with the square of N. Without API Priority and Fairness those
  requests take the same seats as those of DNS and of the operators.
incident:
  where: OpenAI, 2024
  source: https://status.openai.com/incidents/ctrsv3lwd797
  differences: >-
    That the requests are lists of nodes is the replay's choice, and so is the repair. 200 clients in the lab's process
    stand for the agents. To overwhelm the API server but not the host, it has three seats for reads and no Priority and
    Fairness, and each list holds its seat for 3 s by waiting for a resourceVersion that does not exist. A DNS server
    keeps its records without the API, so a restart of it stands for the expiry of the caches.
cluster: { nodes: 1, failures: upstream }
steps:
  - run: up --kube-apiserver-arg enable-priority-and-fairness=false --kube-apiserver-arg max-requests-inflight=3
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: { name: lab-nodes }
        rules: [{ apiGroups: [""], resources: [nodes], verbs: [list] }]
      - &binding
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-telemetry }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: lab-nodes }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: telemetry }]
      - <<: *binding
        metadata: { name: lab-operator }
        subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: operator }]
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-backend, labels: { app: lab-backend, lab: storm } }
        spec: { nodeName: node-1, tolerations: [{ operator: Exists }], containers: [{ name: web, image: "wherry/echo:1" }] }
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-front, labels: { app: lab-front, lab: storm } }
        spec:
          nodeName: node-1
          tolerations: [{ operator: Exists }]
          containers: [{ name: web, image: "wherry/client:1", args: ["http://lab-backend.default.svc.cluster.local.:8080"] }]
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-backend, labels: { lab: storm } }
        spec: { publishNotReadyAddresses: true, selector: { app: lab-backend }, ports: [{ port: 8080 }] }
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-front, labels: { lab: storm } }
        spec: { type: NodePort, publishNotReadyAddresses: true, selector: { app: lab-front }, ports: [{ port: 8080 }] }
  - until: { pods: lab=storm, ready: 2 }
    within: 240s
  - traffic: default/lab-front
    name: users
  - until: { traffic: users, is: succeeding }
    within: 240s
  - until: { writes: acknowledged }
    name: healthy

  - clients: 200
    request: /api/v1/nodes?resourceVersion=1000000000000&resourceVersionMatch=NotOlderThan
    user: telemetry
    name: telemetry
    phase: fault
    note: The telemetry service is rolled out. Its agents list all nodes again and again, and each list takes 3 s.
  - until: { clients: telemetry, status: 429 }
    name: saturated
    phase: detection
    note: All seats for reads are taken, and the API server answers 429.
  - parallel:
      - until: { run: get --raw /api/v1/nodes?limit=1 --as operator, matches: Too many requests }
        phase: impact
        note: An operator's request is refused like the agents'.
      - - wait: 5s
        - until: { traffic: users, is: succeeding }
          name: hidden
          phase: impact
          note: Users are still served, because DNS answers from its cache.
  - fault: kill
    target: dns
    for: 5m
    name: expiry
    phase: fault
    note: The DNS server restarts, and so loses its cached records.
  - stop: expiry
  - until: { event: '^dns: list or watch failed', logged: true }
    name: restarted
    phase: impact
    note: The new DNS server's lists are refused too, so it can resolve no name of the cluster.
  - wait: 8s
    name: later

  - delete: clusterrolebindings/lab-telemetry
    phase: recovery
    note: An administrator, whom the limit exempts, takes away the agents' access.
  - stop: telemetry
    name: stopped
  - until: { traffic: users, is: succeeding }
    within: 120s
    name: recovered
    phase: recovery
    note: DNS has read the Services again, and names resolve.
  - stop: users
  - run: delete pod,service -l lab=storm --wait=false
  - run: delete clusterrolebinding/lab-operator clusterrole/lab-nodes
  - run: up --kube-apiserver-arg enable-priority-and-fairness- --kube-apiserver-arg max-requests-inflight-
expect:
  - name: users' requests that fail while DNS has its cache
    measure: errorRate
    of: users
    from: saturated
    to: hidden
    atMost: 20%
  - name: users' requests that fail while DNS runs but cannot fill its cache
    measure: errorRate
    of: users
    from: restarted
    to: later
    atLeast: 90%
  - name: requests that the API server refuses with 429
    measure: increase
    metric: apiserver_request_total{code="429"}
    from: healthy
    to: later
    atLeast: 100
  - name: from the end of the storm until users are served
    from: stopped
    to: recovered
    atMost: 90s
