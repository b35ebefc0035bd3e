title: When does an API server without a quorum end its watches?
description: |
  A member without a leader ends the server's watch after three election timeouts, and the watch cache tries again for 30 s.

  wherry lab run watch-cache-retries.yaml --official all --set timeout=1000,3000
parameters: { timeout: 1000 }
cluster:
  stores: 3
  etcdArg: ['election-timeout={{timeout}}']
steps:
  - wait: 2s
  - { fault: kill, target: store-followers, name: killed }
  - { until: { fact: a watch ended }, within: 90s, name: ended }
  - stop: killed
  - until: { writes: acknowledged }
expect:
  - { name: until a watch ends, from: killed, to: ended }
