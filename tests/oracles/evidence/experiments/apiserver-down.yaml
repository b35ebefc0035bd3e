title: A node loses its API server
cluster: { nodes: 1 }
steps:
  - run: run crashing --image wherry/echo:1 --command -- node -e "setTimeout(process.exit, 15000, 1)"
  - run: run steady --image wherry/echo:1
  - until: { pods: run=steady, ready: 1 }
    within: 300s
  - { fault: kill, target: apiserver-1, for: 10m, name: down }
  - wait: 60s
  - stop: down
  - until: { writes: acknowledged }
    within: 300s
  - wait: 20s
