title: Certificates end, and their authority is replaced
learn: |
  Every daemon shows a certificate, and certificates end, usually a year after somebody installed the cluster, all on one day. Here they
  end one by one. A scheduler is answered with 401 and cannot keep its lease; a kubelet's node is not Ready any more; an API server is
  believed by nobody who connects. What runs goes on. "wherry pki expiration" tells what ends when, and "wherry up" renews in time.
  A certificate cannot be revoked: to lock its owner out, the authority has to go. That takes three phases, so that daemons never
  distrust each other: all trust both authorities, all get certificates of the new one, all forget the old one.
cluster: { nodes: 1 }
steps:
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-steady, labels: { app: lab-steady } }
        spec:
          nodeName: node-1
          tolerations: [{ operator: Exists }]
          containers: [{ name: echo, image: "wherry/echo:1" }]
  - until: { pods: app=lab-steady, ready: 1 }
  - run: get pod lab-steady -o jsonpath={.status.containerStatuses[0].containerID}
    remember: container

  - run: pki renew clients/scheduler --validity 20s
  - run: daemon kill scheduler-1
  - run: daemon start scheduler-1
  - until: { leader: scheduler }
  - until: { run: pki expiration, says: clients/scheduler .*expired }
  - until: { run: daemon list, says: scheduler-1 .*(gone|exited|unhealthy) }
    within: { upstream: 60s, fast: 30s }
  - run: up
    note: it makes a new one, and restarts whose it is
    as: cured
  - until: { leader: scheduler }
    as: back

  - run: pki renew nodes/node-1/kubelet-client --validity 10s
  - run: daemon kill kubelet-node-1
  - run: daemon start kubelet-node-1
  - until: { run: pki expiration, says: node-1/kubelet-client .*expired }
    as: silenced
  - until: { node: node-1, ready: false }
    within: 90s
    as: noticed
  - run: up

  - run: pki renew apiserver --validity 10s
  - run: daemon kill apiserver-1
  - run: daemon start apiserver-1
  - until: { run: get nodes, says: certificate has expired }
    note: whoever is connected already notices nothing
  - run: up

  - run: config view -o jsonpath={.clusters[0].cluster.server}
    remember: server
  - run: pki rotate-ca --until trust
    as: trusted
  - run: pki kubeconfig admin --server {{server}} --file {{folder}}/lab-old.kubeconfig
    note: it trusts both authorities, and has a certificate of the old one
  - run: pki rotate-ca --until reissue
  - run: get nodes --kubeconfig {{folder}}/lab-old.kubeconfig
    note: still welcome
  - run: pki rotate-ca
  - until: { writes: acknowledged }
    as: rotated
  - run: get nodes --kubeconfig {{folder}}/lab-old.kubeconfig
    fails: true
    says: Unauthorized
  - until: { pods: app=lab-steady, ready: 1 }
  - run: get pod lab-steady -o jsonpath={.status.containerStatuses[0].containerID}
    says: ^{{container}}$
    note: the same container ran through all of it
  - run: delete pod lab-steady
expect:
  - what: from the renewal until the scheduler leads again
    from: cured
    to: back
    atMost: { upstream: 30s, fast: 15s }
    upstream: after a restart with a new certificate
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  - what: from the end of a kubelet's certificate until its node is not Ready
    from: silenced
    to: noticed
    atMost: { upstream: 65s, fast: 15s }
    upstream: as for any silent node, 50 s after its last heartbeat
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - what: longest time without an acknowledged write while the authority is replaced
    measure: pause
    from: trusted
    to: rotated
    atMost: 20s
    upstream: a single API server is away for each of its restarts
    source: https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/
