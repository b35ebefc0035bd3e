title: Leaders exit while the API server is dead or frozen
description: |
  A dead server refuses the scheduler's release of its Lease at once. A frozen one lets that request time out.

  wherry lab run lease-server-away.yaml --official all --set fault=kill,pause --seeds 2
parameters: { fault: kill }
steps:
  - until: { leader: scheduler }
  - until: { leader: controller-manager }
  - wait: [3s, 5s]
  - { fault: '{{fault}}', target: apiserver, name: away }
  - parallel:
      - { until: { fact: scheduler exited }, name: scheduler-exited }
      - { until: { fact: controller-manager exited }, name: manager-exited }
expect:
  - { name: until the manager exits, from: away, to: manager-exited }
  - { name: until the scheduler exits, from: away, to: scheduler-exited }
