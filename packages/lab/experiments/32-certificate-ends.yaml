title: Certificates expire, and their CA is rotated
summary: >-
  Certificates expired one by one. The scheduler exited, a node became NotReady, and clients rejected the API server. A
  running pod was untouched by all that, and by the CA's rotation.
description: |
  Every daemon authenticates with a certificate, and these usually all expire on one day, a year after the cluster was
  installed. Here they expire one by one. The scheduler gets 401, loses its Lease and exits; a kubelet's node becomes NotReady;
  clients reject the API server's certificate. Running pods are not affected. "wherry pki expiration" lists the expiry
  dates, and "wherry up" renews certificates in time.

  A certificate cannot be revoked, so locking out its owner means replacing the CA. That takes three phases, so that
  daemons always trust each other: trust both CAs, reissue all certificates from the new one, drop the old one.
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
    saveAs: container

  - run: pki renew clients/scheduler --validity 40s
    phase: fault
    note: The scheduler gets a certificate that expires in 40 s.
  - run: daemon kill scheduler-1
  - run: daemon start scheduler-1
  - until: { run: pki expiration, matches: clients/scheduler .*expired }
  - until: { run: daemon logs scheduler-1 --tail 50, matches: Unauthorized }
  - until: { fact: scheduler exited }
    phase: impact
    note: The API server has refused the scheduler, which has exited.
  - run: up
    note: this issues a new certificate and restarts its daemon
    name: cured
  - until: { leader: scheduler }
    name: back

  - run: pki renew nodes/node-1/kubelet-client --validity 10s
    phase: fault
    note: The kubelet gets a certificate that expires soon.
  - run: daemon kill kubelet-node-1
  - run: daemon start kubelet-node-1
  - until: { run: pki expiration, matches: node-1/kubelet-client .*expired }
    name: silenced
  - until: { node: node-1, ready: false }
    within: 90s
    name: noticed
    phase: impact
    note: Its node is NotReady.
  - run: up

  - run: pki renew apiserver --validity 40s
    phase: fault
    note: The API server gets a certificate that expires in 40 s.
  - run: daemon kill apiserver-1
  - run: daemon start apiserver-1
  - until: { run: get nodes, matches: certificate has expired }
    phase: impact
    note: New connections to the API fail. Established ones are not affected.
  - run: up
    phase: recovery
    note: An operator renews the certificate.

  - run: config view
    matches: 'server: (\S+)'
    saveAs: server
  - run: pki rotate-ca --until trust
    name: trusted
    phase: recovery
    note: The rotation of the CA begins.
  - until:
      run: exec lab-steady -- node -p "fs.readFileSync('/var/run/secrets/kubernetes.io/serviceaccount/ca.crt', 'utf8')"
      matches: (BEGIN CERTIFICATE[^]*){2}
    within: 180s
    note: the running pod has received both CAs
  - run: pki kubeconfig admin --server {{server}} --file {{folder}}/lab-old.kubeconfig
    note: it trusts both CAs, and has a certificate from the old one
  - run: pki rotate-ca --until reissue
  - run: get nodes --kubeconfig {{folder}}/lab-old.kubeconfig
    note: still accepted
  - run: pki rotate-ca
  - until: { writes: acknowledged }
    name: rotated
  - run: get nodes --kubeconfig {{folder}}/lab-old.kubeconfig
    fails: true
    matches: Unauthorized
    phase: impact
    note: A certificate of the old CA is refused now.
  - until: { pods: app=lab-steady, ready: 1 }
  - run: get pod lab-steady -o jsonpath={.status.containerStatuses[0].containerID}
    matches: ^{{container}}$
    phase: impact
    note: The same container ran through all of it.
  - run: delete pod lab-steady
    phase: cleanup
expect:
  - name: from the renewal until the scheduler leads again
    from: cured
    to: back
    atMost: { upstream: 45s, fast: 30s }
    upstream: after a restart with a new certificate
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  - name: from the expiry of a kubelet's certificate until its node is not Ready
    from: silenced
    to: noticed
    atMost: { upstream: 65s, fast: 15s }
    upstream: as for any unreachable node, 50 s after its last heartbeat
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: longest time without an acknowledged write during the CA rotation
    measure: writeGap
    from: trusted
    to: rotated
    atMost: 90s
    upstream: a single API server is unavailable during each restart
    source: https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/
