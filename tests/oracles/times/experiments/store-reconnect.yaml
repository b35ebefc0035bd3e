title: The API server reconnects to a store that was away
description: |
  gRPC dials again after 1 s, and 1.6 times as long each time, with a jitter of a fifth.

  wherry lab run store-reconnect.yaml --official all --set outage=3s,20s --seeds 2
parameters: { outage: 3s }
steps:
  - wait: [1s, 2s]
  - { fault: kill, target: store, name: killed }
  - wait: '{{outage}}'
  - { stop: killed, name: back }
  - { until: { writes: acknowledged }, name: written }
expect:
  - { name: longest time without a write, measure: writeGap, from: killed, to: written }
