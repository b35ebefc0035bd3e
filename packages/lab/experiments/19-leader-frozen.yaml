title: A frozen scheduler loses its Lease, and then two lead at once
description: |
  A frozen leader cannot renew its Lease, so a standby takes over. When it resumes, its clock tells it that its renew
  deadline has passed, and it restarts as a candidate.

  A leader whose clock runs slow gets no such warning. The second half cuts one off while its Binding for a pod is on
  the way. The standby takes over and binds the pod, and both believe that they lead. A Lease is no fencing: the stale
  Binding reaches the API server, which refuses it with 409 Conflict only because the pod already has a node.
cluster: { stores: 1, schedulers: 2 }
steps:
  - until: { leader: scheduler }
  - wait: [1s, 2s]
  - fault: pause
    target: scheduler-leader
    for: 120s
    name: frozen
  - until: { leader: scheduler, changed: true }
    name: led
  - stop: frozen
    name: awake
  - until: { event: '^scheduler.*: starting anew', logged: true }
  - until: { leader: scheduler, changed: true }
    name: one
  - apply:
      - apiVersion: v1
        kind: Node
        metadata: { name: lab-node, labels: { lab: two-leaders } }
        status: { allocatable: { pods: '10' } }
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-first }
        spec: &pod
          nodeSelector: { lab: two-leaders }
          tolerations: [{ operator: Exists }]
          terminationGracePeriodSeconds: 0
          containers: [{ name: web, image: "wherry/echo:1" }]
    note: a Node without a kubelet is enough to bind pods to
  - until: { event: '^scheduler.*: scheduler default/lab-first: lab-node', logged: true }
  - fault: clock
    target: scheduler-leader
    rate: 0.1
    for: 120s
    name: slow
    note: its renew deadline now takes ten times as long as the standby expects
  - fault: partition
    target: [scheduler-leader, apiserver]
    oneWay: true
    for: 120s
    name: cut
    note: it still receives watch events, but its requests wait in the network
  - apply:
      - { apiVersion: v1, kind: Pod, metadata: { name: lab-contested }, spec: *pod }
    note: the leader sees the pod and sends a Binding
  - until: { event: '^scheduler.*: scheduler default/lab-contested: lab-node', logged: true }
    note: the standby has taken over, and binds the pod
  - until: { run: status, matches: 'scheduler-1 .* yes .*\nscheduler-2 .* yes ' }
    note: two leaders
  - wait: 1s
  - stop: cut
  - until: { event: 'create pods/default/lab-contested/binding, answered with 409', logged: true }
    note: the old leader's Binding arrives, and is refused
  - until: { leader: scheduler, changed: true }
    note: its next renewal shows it another holder, and it restarts
  - stop: slow
  - delete: pods/lab-first
  - delete: pods/lab-contested
  - delete: nodes/lab-node
expect:
  - name: until the standby leads
    from: frozen
    to: led
    atLeast: { upstream: 10s, fast: 2s }
    # The lease, and twice the standby's longest interval: to see the last renewal, and to see the expiry. 23.8 s; fast 10.4 s.
    atMost: { upstream: 25s, fast: 12s }
    upstream: a lease of 15 s, checked every 2 to 4.4 s
    source: https://kubernetes.io/docs/concepts/architecture/leases/
