title: All members of the store are cut off from each other
description: |
  The members keep their connections, so they hear from each other again only at a retransmission.

  wherry lab run tcp-store-cut.yaml --official all --set outage=9s,33s --seeds 2
parameters: { outage: 9s }
cluster: { stores: 3 }
steps:
  - wait: [2s, 4s]
  - parallel:
      - { fault: partition, target: [store-1, 'store-2,store-3'], name: cut }
      - { fault: partition, target: [store-2, store-3], name: rest }
  - wait: '{{outage}}'
  - parallel:
      - { stop: cut, name: healed }
      - stop: rest
  - { until: { writes: acknowledged }, within: 90s, name: written }
expect:
  - { name: from the cut until a write is acknowledged, from: cut, to: written }
