title: The leading controller-manager cannot reach the API
summary: >-
  The leading controller-manager lost its connection to the API. It could not renew its Lease, so it exited before the
  standby took over.
description: |
  The leader is healthy but cannot renew its Lease. It must stop before the Lease expires, so it exits at its renew
  deadline, with "leaderelection lost". The standby takes over only after that, so there are never two leaders. The
  process that exited is restarted ten seconds later, as a kubelet would restart its static pod, and stands by.
cluster: { controllerManagers: 2 }
steps:
  - until: { leader: controller-manager }
  - wait: [1s, 2s]
  - fault: partition
    target: [controller-manager-leader, apiserver]
    for: 120s
    name: cut
  - until: { event: '^controller-manager.*: (starting anew|leaderelection lost)', logged: true }
    name: resigned
  - until: { leader: controller-manager, changed: true }
    name: led
  - stop: cut
  - until: { fact: controller-manager was restarted }
    phase: recovery
    note: The old leader has been restarted, and stands by.
  - until: { fact: controller-manager listed again, since: cut }
    note: the new leader fills its caches
expect:
  - name: until the leader gives up
    from: cut
    to: resigned
    atLeast: { upstream: 7s, fast: 2s }
    atMost: { upstream: 14s, fast: 8s }
    upstream: 10 s (the renew deadline) after the next renewal was due
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: until the standby leads
    from: cut
    to: led
    atLeast: { upstream: 10s, fast: 2s }
    # The lease, and twice the standby's longest interval: to see the last renewal, and to see the expiry. 23.8 s; fast 10.4 s.
    atMost: { upstream: 25s, fast: 12s }
    upstream: the lease runs out after 15 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
