title: Leaders are restarted in order
description: |
  At SIGTERM the scheduler releases its Lease, and its successor leads at once. The manager's successor waits for the
  Lease's duration, from its first read.

  wherry lab run lease-sigterm.yaml --official all --set lease=15s,40s --seeds 2
parameters: { lease: 15s }
cluster:
  kubeSchedulerArg: ['leader-elect-lease-duration={{lease}}']
  kubeControllerManagerArg: ['leader-elect-lease-duration={{lease}}']
steps:
  - until: { leader: scheduler }
  - until: { leader: controller-manager }
  - run: up --kube-scheduler-arg kube-api-burst=101 --kube-controller-manager-arg concurrent-gc-syncs=21
    name: restarted
  - parallel:
      - until: { object: leases/kube-system/kube-scheduler, contains: { spec: { leaseTransitions: 1 } } }
        name: scheduler-led
      - until: { object: leases/kube-system/kube-controller-manager, contains: { spec: { leaseTransitions: 1 } } }
        within: 90s
        name: manager-led
expect:
  - { name: until the new scheduler leads, from: restarted, to: scheduler-led }
  - { name: until the new manager leads, from: restarted, to: manager-led }
