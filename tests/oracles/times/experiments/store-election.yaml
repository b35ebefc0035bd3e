title: The store elects a leader
description: |
  Each follower waits for one to two election timeouts. A write that was forwarded to the dead leader fails after 5 s
  and two election timeouts.

  wherry lab run store-election.yaml --official all --set timeout=1000,5000 --seeds 2
parameters: { timeout: 1000 }
cluster:
  stores: 3
  etcdArg: ['election-timeout={{timeout}}']
steps:
  - wait: [2s, 3s]
  - { fault: kill, target: store-leader, name: killed }
  - { wait: 700ms, name: cleared, note: a write that was on its way to the leader itself fails at once }
  - { until: { leader: store, changed: true }, name: elected }
  - { until: { fact: a write got 500, since: cleared }, within: 30s, name: failed }
expect:
  - { name: until another member leads, from: killed, to: elected }
  - { name: until a forwarded write fails, from: killed, to: failed }
