title: The API server leaves a frozen member of the store
description: |
  Requests go to the members in turn, so one of ten reads goes to the frozen member. It waits until the client gives that
  member up: it pings after 30 s of silence, and allows 10 s for the answer. The wait has no setting.

  wherry lab run store-keepalive.yaml --official all --set stores=3,5
parameters: { stores: 3 }
cluster: { stores: '{{stores}}' }
steps:
  - wait: 5s
  - { fault: pause, target: store-follower, name: frozen }
  - wait: 5s
  - { run: get configmap a b c d e f g h i j --ignore-not-found, name: answered }
expect:
  - { name: until a read from that member is answered by another, from: frozen, to: answered }
