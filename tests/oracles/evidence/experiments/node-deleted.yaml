title: A Node is deleted under its kubelet
cluster: { nodes: 1 }
steps:
  - run: run steady --image wherry/echo:1
  - until: { pods: run=steady, ready: 1 }
    within: 300s
  - run: delete node node-1
  - wait: 45s
