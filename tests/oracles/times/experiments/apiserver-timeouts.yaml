title: How long does the API server wait for its store?
description: |
  A request waits until its timeout. A server that starts without a store gives up after 20 s, whatever that timeout is.

  wherry lab run apiserver-timeouts.yaml --official all --set timeout=5s,25s
parameters: { timeout: 5s }
cluster:
  kubeApiserverArg: ['request-timeout={{timeout}}']
steps:
  - wait: 2s
  - { fault: kill, target: store, name: store-killed }
  - { until: { fact: a write got 504 }, name: timed-out }
  - { fault: kill, target: apiserver, name: server-killed }
  - wait: 1s
  - { stop: server-killed, name: server-started }
  - { until: { fact: apiserver exited }, name: exited }
  - stop: store-killed
  - { until: { writes: acknowledged }, name: written }
expect:
  - { name: until a write times out, from: store-killed, to: timed-out }
  - { name: until a server without a store exits, from: server-started, to: exited }
  - { name: until its next process writes, from: exited, to: written }
