title: The checks of the node controller
description: |
  Two Nodes have no kubelet, so only the steps report for them. Each time begins at a check of the nodes.

  wherry lab run node-monitor.yaml --official all --set period=5s,10s
parameters:
  period: 5s
cluster:
  hollowNodes: 2
  kubeControllerManagerArg: ['node-monitor-period={{period}}', node-monitor-grace-period=20s, node-startup-grace-period=8s]
steps:
  - wait: 20s
    note: The hollow nodes may not have been Ready at the first check, and the limiter is empty after such a stop.
  - apply: [{ apiVersion: v1, kind: Node, metadata: { name: first } }]
  - until: { object: nodes/first, contains: { status: { conditions: [{ type: Ready, status: Unknown }] } } }
    name: unknown
  - apply: [{ apiVersion: v1, kind: Node, metadata: { name: second } }]
  - until: { object: nodes/first, contains: { spec: { taints: [{ effect: NoExecute }] } } }
    name: tainted
  - until: { object: nodes/second, contains: { status: { conditions: [{ type: Ready, status: Unknown }] } } }
    name: never-reported
  - run: >-
      patch node first --subresource status
      -p '{"status":{"conditions":[{"type":"Ready","status":"True","lastHeartbeatTime":"2020-01-01T00:00:00Z"}]}}'
  - until: { object: nodes/first, contains: { spec: { taints: null } } }
    name: untainted
  - until: { object: nodes/first, contains: { status: { conditions: [{ type: Ready, status: Unknown }] } } }
    name: silent
expect:
  - { name: from Unknown to the NoExecute taint, from: unknown, to: tainted }
  - { name: until a node that never reported is Unknown, from: unknown, to: never-reported }
  - { name: until a node that reports loses its taints, from: never-reported, to: untainted }
  - { name: until it is Unknown again, from: untainted, to: silent }
