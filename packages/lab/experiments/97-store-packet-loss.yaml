title: How much packet loss do the store's members bear?
summary: >-
  The links between the store's leader and its followers lost {{loss}} % of their packets for half a minute.
description: |
  TCP sends a lost packet again after at least 200 ms, and doubles that time at each further loss. So writes become slow long
  before any fails. With more loss a follower misses heartbeats for its election timeout, or the leader hears no quorum, and
  another member is elected. The simulation only approximates TCP: real members may elect at a lower loss.

  wherry lab run store-packet-loss --simulate --set loss=1,5,10,20,40,60 --seeds 5
parameters:
  loss: 10 # in percent, in each direction
cluster: { stores: 3, failures: upstream }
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
