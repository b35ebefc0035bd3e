title: A telemetry agent on every node takes down the API, and then DNS
summary: >-
  Hundreds of agents overloaded the API server with lists. The application did not notice until DNS had to read from
  that server, and then it could not find its backend.
description: |
  A new telemetry service made every node send API requests whose cost grew with the size of the cluster. The staging cluster
  was too small to show it. In clusters with thousands of nodes the API servers were overwhelmed. Running pods do not
  need the API, but they found each other through DNS, which does. Cached records hid that for a while, and removing the
  service needed the API that it had taken down. The outage lasted more than four hours.

  API Priority and Fairness does not keep the agents away from DNS here. It puts the ServiceAccounts of kube-system into
  one priority level, and tells their flows apart by the namespace of the request. Both list across all namespaces, so they
  wait in the same queues.
incident:
  where: OpenAI, 2024
  source: https://status.openai.com/incidents/ctrsv3lwd797
  read: the report's opening, and passages on the cause, testing and DNS that others quote.
  differences: >-
    That the agents run in kube-system and list ConfigMaps is the replay's choice, and so is the repair. 400 clients in the
    lab's process stand for them, against an API server with a fifth of a core. Operators are not locked out, since they
    have priority levels of their own. A DNS server keeps its records without the API, so a restart of it stands for the
    expiry of the caches. Wherry's DNS server has a certificate where CoreDNS has a ServiceAccount of kube-system, so a
    FlowSchema classifies it as upstream's default one would.
cluster: { nodes: 1 }
steps:
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-data-$n, labels: { lab: storm } }, data: { text: $padding } }
    times: 40
    padding: 150
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-telemetry, labels: { lab: storm } }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects: [{ kind: ServiceAccount, namespace: kube-system, name: telemetry }]
      - apiVersion: flowcontrol.apiserver.k8s.io/v1
        kind: FlowSchema
        metadata: { name: lab-kube-system, labels: { lab: storm } }
        spec:
          matchingPrecedence: 899
          priorityLevelConfiguration: { name: workload-high }
          distinguisherMethod: { type: ByNamespace }
          rules:
            - subjects:
                - { kind: ServiceAccount, serviceAccount: { namespace: kube-system, name: "*" } }
                - { kind: User, user: { name: "system:coredns" } }
              resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true }]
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

  - fault: limit-cpu
    target: apiserver
    percent: 20
    for: 30m
    name: limit
    phase: setup
    note: An application finds its backend through DNS. The API server has a fifth of a core.
  - clients: 400
    request: /api/v1/configmaps
    user: system:serviceaccount:kube-system:telemetry
    over: 5s
    name: telemetry
    phase: fault
    note: The telemetry service is rolled out. Its agents list again and again.
  - until: { clients: telemetry, status: 429 }
    within: 120s
    name: saturated
    phase: detection
    note: Their queues are full, and the API server answers 429.
  - wait: 5s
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
  - wait: 4s
    name: restarted
  - assert: { traffic: users, is: failing }
    for: 5s
    name: later
    phase: impact
    note: The new DNS server's lists wait among the agents', so it can resolve no name of the cluster.

  - stop: telemetry
    name: stopped
    phase: recovery
    note: An administrator removes the telemetry service.
  - stop: limit
  - until: { traffic: users, is: succeeding }
    within: 120s
    name: recovered
    phase: recovery
    note: DNS has read the Services again, and names resolve.
  - stop: users
    phase: cleanup
  - run: delete pod,service,configmap,clusterrolebinding,flowschema -l lab=storm --wait=false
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
  - name: from the end of the storm until users are served
    from: stopped
    to: recovered
    atMost: 90s
