title: The API server is cut off from its store
description: |
  gRPC sets TCP_USER_TIMEOUT to 10 s, so the API server dials again before the retransmission at 13 s. During a longer cut
  the kernel repeats the SYN of that new connection.

  wherry lab run tcp-user-timeout.yaml --official all --set outage=8s,23s --seeds 2
parameters: { outage: 8s }
steps:
  - wait: [2s, 4s]
  - { fault: partition, target: [apiserver, store], name: cut }
  - wait: '{{outage}}'
  - { stop: cut, name: healed }
  - { until: { writes: acknowledged }, name: written }
expect:
  - { name: from the cut until a write is acknowledged, from: cut, to: written }
