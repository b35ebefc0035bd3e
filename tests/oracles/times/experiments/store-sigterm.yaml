title: The only member of the store is restarted in order
description: |
  At SIGTERM a member refuses new requests, and waits for the API server's watches until its request timeout. The API
  server dials meanwhile, and backs off.

  wherry lab run store-sigterm.yaml --official all --set election=1000,2500 --seeds 2
parameters: { election: 1000 }
cluster:
  etcdArg: ['election-timeout={{election}}']
steps:
  - { wait: [1s, 2s], name: before }
  - { run: up --etcd-arg snapshot-count=20000, name: restarted }
  - { until: { writes: acknowledged }, name: written }
expect:
  - { name: longest time without a write, measure: writeGap, from: before, to: written }
