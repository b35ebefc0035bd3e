title: How long may the store be away before the scheduler exits?
summary: >-
  The store was away for {{outage}}. The scheduler gives up its Lease, and exits, if it cannot renew it for
  {{renewDeadline}}.
description: |
  A leader tries to renew its Lease every 2 s, and exits when it has failed for its renew deadline. The API server finds a
  store that is back only at its next attempt to connect, and those are further and further apart. So an outage that is
  shorter than the deadline can be too long.

  wherry lab run store-outage --simulate --set outage=1s..30s --find 'scheduler exited'
parameters:
  outage: 15s
  renewDeadline: 10s # less than a minute
cluster:
  kubeSchedulerArg: ['leader-elect-renew-deadline={{renewDeadline}}', leader-elect-lease-duration=60s]
steps:
  - wait: [1s, 3s]
  - fault: kill
    target: store
    name: killed
  - wait: '{{outage}}'
  - stop: killed
    name: back
  - until: { writes: acknowledged }
    within: 3m
    name: written
  - until: { fact: scheduler exited }
    within: 10s
    optional: true
    name: exited
expect:
  - name: until the scheduler exits
    from: killed
    to: exited
  - name: from the return to a write
    from: back
    to: written
