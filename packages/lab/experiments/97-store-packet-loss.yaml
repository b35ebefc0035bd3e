title: How much packet loss do the store's members bear?
summary: >-
  The links between the store's leader and its followers lost {{loss}} % of their packets for half a minute.
description: |
  TCP repairs most losses at once, when the next packet reveals the gap, so the median write stays fast. If the repair is
  lost too, TCP waits at least 200 ms, and twice as long at each further loss. A lost acknowledgement counts as well. So a
  connection is now and then silent for seconds. A follower then misses heartbeats for its election timeout, or the leader
  hears no quorum, and another member is elected.

  wherry lab run store-packet-loss --simulate --set loss=1,5,10,15,20,30 --seeds 5
parameters:
  loss: 10 # in percent, in each direction
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: packet-loss
    target: [store-leader, store-followers]
    percent: '{{loss}}'
    name: lossy
  - wait: 30s
  - stop: lossy
    name: repaired
  - until: { writes: acknowledged }
  - until: { event: '^store.*: leader in term', logged: true }
    within: 1s
    optional: true
    name: elected
expect:
  - name: median write
    measure: latency
    percentile: 50
    from: lossy
    to: repaired
  - name: slowest 1 %
    measure: latency
    from: lossy
    to: repaired
  - name: failed writes
    measure: errorRate
    from: lossy
    to: repaired
  - name: until an election
    from: lossy
    to: elected
