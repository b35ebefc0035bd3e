title: A frozen scheduler loses its Lease, and then two lead at once
summary: >-
  The leading scheduler froze until the standby had its Lease. When it resumed, both scheduled the same pods, because a
  Lease stops nobody. The API server refused the second Binding of a pod.
description: |
  A frozen leader cannot renew its Lease, so a standby takes over. When the old leader resumes, it reads that another
  one holds the Lease. Still it tries to renew for the whole renew deadline, and schedules pods meanwhile. Two leaders
  need no wrong clock, only a pause.

  A Lease is no fencing. Both schedulers send a Binding for the same pod, and the API server refuses the second with
  409 Conflict only because the pod already has a node.
parameters:
  lease: { upstream: 15s, fast: 6s } # must be longer than renewDeadline
  renewDeadline: { upstream: 10s, fast: 4500ms }
assumesDefaults: true
cluster:
  stores: 1
  schedulers: 2
  kubeSchedulerArg: ['leader-elect-lease-duration={{lease}}', 'leader-elect-renew-deadline={{renewDeadline}}']
steps:
  - until: { leader: scheduler }
  - apply:
      - apiVersion: v1
        kind: Node
        metadata: { name: lab-node, labels: { lab: two-leaders } }
        status: { allocatable: { pods: '20' } }
    note: a Node without a kubelet is enough to bind pods to
  - wait: [1s, 2s]
  - fault: pause
    target: scheduler-leader
    for: 120s
    name: frozen
    note: The leading scheduler is frozen, so it does not renew its Lease.
  - until: { leader: scheduler, changed: true }
    name: led
    note: The Lease has expired, and the standby has taken it.
  - stop: frozen
    name: awake
    note: The old leader resumes, and ten pods are created.
  - parallel:
      - - apply:
            - apiVersion: v1
              kind: Pod
              metadata: { name: lab-contested-$n, labels: { lab: two-leaders } }
              spec:
                nodeSelector: { lab: two-leaders }
                tolerations: [{ operator: Exists }]
                terminationGracePeriodSeconds: 0
                containers: [{ name: web, image: "wherry/echo:1" }]
          times: 10
        - until: { event: 'create pods/default/lab-contested-\d+/binding, answered with 409', logged: true }
          assumesDefaults: true
          within: 30s
          phase: impact
          note: Both schedulers have bound the same pod, and the slower one is refused.
      - until: { run: status, matches: 'scheduler-1 .* yes .*\nscheduler-2 .* yes ' }
        assumesDefaults: true
        within: 30s
        note: Two schedulers lead.
      - until: { event: '^scheduler.*: (leaderelection lost|starting anew)', logged: true }
        name: resigned
        note: The old leader's renew deadline has passed, and it gives up.
  - until: { fact: scheduler listed again, since: awake }
    note: It has been restarted as a standby.
  - run: delete pods -l lab=two-leaders
    phase: cleanup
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
  - name: how long two schedulers lead
    from: awake
    to: resigned
    atLeast: { upstream: 7s, fast: 3s }
    atMost: { upstream: 15s, fast: 9s }
    upstream: the renew deadline of 10 s; leader election does not guarantee that only one client acts as the leader
    source: https://pkg.go.dev/k8s.io/client-go/tools/leaderelection
