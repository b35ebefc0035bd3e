title: The API server's certificate expires, and its clients fail one by one
summary: >-
  The API server's certificate expired. TLS checks it only when a connection is made, so clients failed one by one as
  they reconnected.
description: |
  An operator knew that kubeadm's certificates last a year, and renewed them in March. In August the cluster was down
  anyway: kubectl and the control plane's kubelet reported an expired certificate, while kubeadm listed the API
  server's as valid for 218 more days.

  A file and the certificate that a server presents can differ. TLS checks it only when a connection is made, so
  components with an open connection go on working, and fail one by one as they reconnect. Monitor what the port
  presents, not the file.
incident:
  where: Sumarsono, 2020
  source: https://sumarsono.com/kubernetes-cluster-doomsday/
  read: the report's opening, which has the symptoms but not the cause.
  differences: >-
    The year is a minute, only the serving certificate expires, and the nodes are hollow. Only the clients' symptoms are
    the report's. Today's kube-apiserver reloads a renewed file by itself, so in the replay the file expires too. The
    restart in the repair is not needed for that.
cluster: { hollowNodes: 3 }
steps:
  - run: pki renew apiserver --validity 60s
  - fault: kill
    target: apiserver
    for: 1m
    name: installation
  - stop: installation
  - until: { run: get nodes, matches: '( Ready [^]*){3}' }
  - until: { writes: acknowledged }
  - fault: kill
    target: hollow-nodes
    for: 5m
    name: maintenance
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-new, labels: { app: lab-new } }
        spec: { nodeName: hollow-node-1, tolerations: [{ operator: Exists }], containers: [{ name: web, image: "wherry/echo:1" }] }
    phase: setup
    note: The API server's certificate is about to expire, and the kubelets are down for maintenance.
  - until: { run: get nodes, matches: certificate has expired }
    within: 90s
    name: expired
    phase: fault
    note: The certificate expires. Every new client, such as kubectl, refuses the server.
  - run: pki expiration
    matches: ^apiserver .*expired
    phase: detection
    note: The list of expiry dates shows it, since it reads the files and needs no API.
  - wait: 3s
    name: connected
  - stop: maintenance
    name: restart
    phase: fault
    note: The kubelets are started again after some maintenance, and need new connections.
  - until: { run: daemon logs hollow-nodes --tail 20, matches: certificate has expired }
    phase: impact
    note: The kubelets run, but refuse the API server, and so do not learn of their new pod.
  - wait: 6s

  - run: pki renew apiserver
  - fault: kill
    target: apiserver
    for: 1m
    name: repair
    phase: recovery
    note: An operator renews the certificate, and restarts the API server.
  - stop: repair
  - until: { pods: app=lab-new, ready: 1 }
    within: 180s
    name: ready
  - until: { run: get nodes, matches: '( Ready [^]*){3}' }
    phase: recovery
    note: The pod runs, and kubectl works again.
  - delete: pods/lab-new
    phase: cleanup
expect:
  - name: writes on open connections that fail after the expiry
    measure: errorRate
    from: expired
    to: connected
    atMost: 20%
  - name: from the restart until the new pod runs
    from: repair
    to: ready
    atMost: 120s
