title: How long is an event kept?
description: |
  An event has a lease of the store, which is a twentieth longer than its time to live, so that later events can share it.

  wherry lab run event-ttl.yaml --official all --set ttl=8s,60s
parameters: { ttl: 8s }
cluster:
  kubeApiserverArg: ['event-ttl={{ttl}}']
steps:
  - wait: 8s
  - name: created
    apply:
      - { apiVersion: v1, kind: Event, metadata: { name: a }, involvedObject: { kind: Pod, namespace: default, name: a }, reason: Tried }
  - { until: { object: events/default/a, exists: false }, within: 90s, name: gone }
expect:
  - { name: until it is gone, from: created, to: gone }
