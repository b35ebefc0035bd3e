title: The first taint after all nodes were down
description: |
  Two Nodes never report, which stops all evictions. Then one reports that it is Ready, and the other is tainted when the new limiter has a
  token. At the rate 1 upstream keeps the stopped limiter.

  wherry lab run node-limiter-swap.yaml --official all --set rate=0.1,1
parameters:
  rate: 0.1
cluster:
  kubeControllerManagerArg: ['node-eviction-rate={{rate}}', node-startup-grace-period=6s]
steps:
  - times: 2
    apply: [{ apiVersion: v1, kind: Node, metadata: { name: silent-$n } }]
  - until: { object: nodes/silent-2, contains: { status: { conditions: [{ type: Ready, status: Unknown }] } } }
    name: down
  - run: >-
      patch node silent-1 --subresource status
      -p '{"status":{"conditions":[{"type":"Ready","status":"True","lastHeartbeatTime":"2020-01-01T00:00:00Z"}]}}'
  - until: { object: nodes/silent-2, contains: { spec: { taints: [{ effect: NoExecute }] } } }
    within: 22s
    optional: true
    name: tainted
expect:
  - { name: until the other node is tainted, from: down, to: tainted }
