title: The scheduler and the controller-manager are restarted in order
summary: >-
  The scheduler and the controller-manager were restarted in order. Only the scheduler releases its Lease, so all
  controllers stood still until the other Lease had expired.
description: |
  An upgrade or a changed flag stops a daemon with SIGTERM. The scheduler then releases its Lease, and its successor
  leads at once. The controller-manager does not: its Lease has to expire, so an orderly restart stops all controllers
  for as long as a crash does.
steps:
  - until: { leader: scheduler }
  - run: up --kube-scheduler-arg kube-api-burst=101
    name: scheduler-restarted
    phase: fault
    note: The scheduler is restarted with another flag.
  - until: { leader: scheduler }
    name: scheduler-led
  - until: { leader: controller-manager }
    name: before
  - run: up --kube-controller-manager-arg concurrent-gc-syncs=21
    phase: fault
    note: The controller-manager is restarted with another flag.
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: made-meanwhile } }
  - until: { object: serviceaccounts/made-meanwhile/default, exists: true }
    name: reconciled
    phase: recovery
    note: The new controller-manager leads, and creates a service account.
  - until: { fact: controller-manager listed again, since: before }
  - delete: namespaces/made-meanwhile
    phase: cleanup
  - run: up --kube-scheduler-arg kube-api-burst- --kube-controller-manager-arg concurrent-gc-syncs-
expect:
  - name: until the new scheduler leads
    from: scheduler-restarted
    to: scheduler-led
    atMost: { upstream: 8s, fast: 4s }
    upstream: at once, because the old one has released the Lease
    source: https://pkg.go.dev/k8s.io/client-go/tools/leaderelection
  - name: until controllers act again
    from: before
    to: reconciled
    atLeast: { upstream: 15s, fast: 6s }
    atMost: { upstream: 60s, fast: 45s }
    upstream: the old Lease has to run out, which takes 15 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
