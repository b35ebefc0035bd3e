title: A standby takes over from a leader that was killed or paused
description: |
  A standby tries for the Lease every 2 to 4.4 s, and counts the Lease's duration from when it read the last renewal.

  wherry lab run lease-takeover.yaml --official all --set lease=15s,40s --seeds 2
parameters: { lease: 15s }
cluster:
  schedulers: 2
  controllerManagers: 2
  kubeSchedulerArg: ['leader-elect-lease-duration={{lease}}']
  kubeControllerManagerArg: ['leader-elect-lease-duration={{lease}}']
steps:
  - until: { leader: scheduler }
  - until: { leader: controller-manager }
  - wait: [3s, 5s]
  - parallel:
      - - { fault: kill, target: controller-manager-leader, name: killed }
        - { until: { leader: controller-manager, changed: true }, within: 90s, name: manager-led }
      - - { fault: pause, target: scheduler-leader, name: paused }
        - { until: { leader: scheduler, changed: true }, within: 90s, name: scheduler-led }
        - { stop: paused, name: resumed }
        - { until: { fact: scheduler exited }, name: exited }
expect:
  - { name: until the standby of a killed manager leads, from: killed, to: manager-led }
  - { name: until the standby of a paused scheduler leads, from: paused, to: scheduler-led }
  - { name: until the resumed scheduler exits, from: resumed, to: exited }
