title: Leaders exit while the store is away, and are restarted
description: |
  A leader gives up when a renewal has failed for its renew deadline. The scheduler then tries to release its Lease, and
  that request hangs for half the deadline. A daemon that has exited is restarted after 10 s.

  wherry lab run lease-store-away.yaml --official all --set deadline=10s,30s --seeds 2
parameters: { deadline: 10s }
cluster:
  kubeSchedulerArg: ['leader-elect-renew-deadline={{deadline}}', leader-elect-lease-duration=60s]
  kubeControllerManagerArg: ['leader-elect-renew-deadline={{deadline}}', leader-elect-lease-duration=60s]
steps:
  - until: { leader: scheduler }
  - until: { leader: controller-manager }
  - wait: [3s, 5s]
  - { fault: kill, target: store, name: killed }
  - parallel:
      - { until: { fact: scheduler exited }, within: 90s, name: scheduler-exited }
      - - { until: { fact: controller-manager exited }, within: 90s, name: manager-exited }
        - { until: { fact: controller-manager was restarted }, name: manager-restarted }
expect:
  - { name: until the manager exits, from: killed, to: manager-exited }
  - { name: until the scheduler exits, from: killed, to: scheduler-exited }
  - { name: until the manager is restarted, from: manager-exited, to: manager-restarted }
