title: The leading controller-manager dies
summary: >-
  The leading controller-manager was killed. The API went on working, but nothing was reconciled until the Lease had
  expired and the standby took over.
description: |
  Of two controller-managers, one leads and the other is a standby. The leader renews a Lease every two seconds. When it
  dies, the standby takes over once the Lease expires. Until then nothing is reconciled: a Deployment created now gets
  its pods later.
parameters:
  lease: { upstream: 15s, fast: 6s } # must be longer than renewDeadline
  renewDeadline: { upstream: 10s, fast: 4500ms }
assumesDefaults: true
cluster:
  stores: 1
  controllerManagers: 2
  kubeControllerManagerArg: ['leader-elect-lease-duration={{lease}}', 'leader-elect-renew-deadline={{renewDeadline}}']
steps:
  - until: { leader: controller-manager }
  - wait: [1s, 2s]
  - fault: kill
    target: controller-manager-leader
    for: 120s
    name: killed
    note: The leading controller-manager is killed.
  - apply:
      - apiVersion: v1
        kind: Namespace
        metadata: { name: made-meanwhile }
    note: a controller creates its service account, so there is none yet
  - assert: { object: serviceaccounts/made-meanwhile/default, exists: false }
    assumesDefaults: true
    for: { upstream: 8s, fast: 1s }
    phase: impact
    note: A namespace that was created meanwhile has no service account.
  - until: { leader: controller-manager, changed: true }
    name: led
    note: The Lease has expired, and the standby has taken it.
  - until: { object: serviceaccounts/made-meanwhile/default, exists: true }
    name: reconciled
    phase: recovery
    note: The namespace has its service account.
  - until: { fact: controller-manager listed again, since: killed }
    note: a standby has no caches, so the new leader begins with a list of everything
  - delete: namespaces/made-meanwhile
    phase: cleanup
  - until: { object: namespaces/made-meanwhile, exists: false }
expect:
  - name: until the standby leads
    from: killed
    to: led
    atLeast: { upstream: 10s, fast: 2s }
    # The lease, and twice the standby's longest interval: to see the last renewal, and to see the expiry. 23.8 s; fast 10.4 s.
    atMost: { upstream: 25s, fast: 12s }
    upstream: a lease of 15 s, checked every 2 to 4.4 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: until objects created in the meantime are reconciled
    from: killed
    to: reconciled
    atMost: { upstream: 40s, fast: 20s }
    upstream: some seconds after the standby leads, when its caches are filled
    source: https://kubernetes.io/docs/concepts/architecture/leases/
