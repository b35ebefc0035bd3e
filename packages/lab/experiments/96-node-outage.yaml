title: How long may a node be silent before it counts as NotReady?
summary: >-
  A node was disconnected for {{outage}}. It turns NotReady when the controller-manager has seen no heartbeat for
  {{grace}}.
description: |
  The grace period counts from the last heartbeat before the outage to the first one after it. A kubelet sends one every
  10 s, and waits for a request that hangs. The controller-manager looks every 5 s. So there is no sharp threshold, and an
  outage that is shorter than the grace period can take a node's pods out of their Services.

  wherry lab run node-outage --simulate --set outage=10s..90s --find noticed
parameters:
  outage: 60s
  grace: { upstream: 50s, fast: 4s }
cluster:
  nodes: 2
  kubeControllerManagerArg: ['node-monitor-grace-period={{grace}}']
steps:
  - wait: [1s, 11s]
    note: the outage may begin at any time between two heartbeats
  - fault: disconnect-node
    target: node-2
    name: silent
  - wait: '{{outage}}'
  - parallel:
      - stop: silent
      - until: { node: node-2, ready: false }
        within: 30s
        optional: true
        name: noticed
  - until: { node: node-2, ready: true }
    within: 3m
    name: ready
expect:
  - name: until NotReady
    from: silent
    to: noticed
  - name: NotReady for
    from: noticed
    to: ready
