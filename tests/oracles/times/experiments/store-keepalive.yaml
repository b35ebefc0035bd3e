title: The API server leaves a frozen member of the store
description: |
  Each background writer soon sends a write to the frozen member, and waits until the client gives that member up: it
  pings after 30 s of silence, and allows 10 s for the answer. The wait has no setting.

  wherry lab run store-keepalive.yaml --official all --set stores=3,5
parameters: { stores: 3 }
cluster: { stores: '{{stores}}' }
steps:
  - wait: 5s
  - { fault: pause, target: store-follower, name: frozen }
  - { until: { fact: a write got 500 }, within: 70s, name: failed }
expect:
  - { name: until a write to that member fails, from: frozen, to: failed }
