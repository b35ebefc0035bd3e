title: One of kubeadm's three control plane machines is cut off
summary: >-
  One control plane machine lost contact with the other two. The store kept its quorum, but that machine's API server
  failed, because it uses only the member beside it. Its controller-manager then lost its Lease, and that of another
  machine took over.
description: |
  kubeadm puts a member of etcd, an API server, a scheduler and a controller-manager on each control plane machine. The
  API server knows only the local member, and the other two know only the local API server. So a machine whose member
  has no quorum fails as a whole, although all its programs run and healthy ones are next door.

  Only the load balancer leads clients around it, and only if it checks the API server's health and not just its port.
  A client that was already connected to that server stays with it.
parameters:
  lease: { upstream: 15s, fast: 6s } # must be longer than renewDeadline
  renewDeadline: { upstream: 10s, fast: 4500ms }
assumesDefaults: true
cluster:
  topology: kubeadm
  stores: 3
  apiservers: 3
  schedulers: 3
  controllerManagers: 3
  kubeControllerManagerArg: ['leader-elect-lease-duration={{lease}}', 'leader-elect-renew-deadline={{renewDeadline}}']
steps:
  - until: { leader: controller-manager }
  - wait: [1s, 2s]
  - fault: partition
    target: [controller-manager-leader, store]
    for: 5m
    name: cut
    phase: fault
    note: The machine of the leading controller-manager is cut off from the other two. The load balancer still reaches it.
  - until: { event: '^balancer: backend is (unready|down)', logged: true }
    phase: detection
    note: The machine's API server has failed its health check, and gets no new connections.
  - until: { fact: controller-manager exited }
    phase: impact
    note: Its controller-manager has exited, without trying another API server.
  - until: { leader: controller-manager, changed: true }
    name: replaced
    phase: reaction
    note: The controller-manager of another machine leads.
  - until: { run: create configmap lab-meanwhile, matches: created }
    phase: impact
    note: A new client can write through the load balancer.
  - wait: 5s
  - stop: cut
    phase: recovery
    note: The network is repaired.
  - until: { run: status, matches: '(apiserver-\d .* healthy[^]*){3}' }
    within: 120s
    phase: recovery
    note: All three API servers are healthy again.
  - delete: configmaps/lab-meanwhile
    phase: cleanup
expect:
  - name: until another controller-manager leads
    from: cut
    to: replaced
    atLeast: { upstream: 12s, fast: 1s }
    atMost: 40s
