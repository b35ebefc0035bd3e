title: One large image keeps a node's other pods waiting
summary: >-
  A pod with a small image stayed in ContainerCreating, because the kubelet pulls one image at a time and a large one
  came first.
description: |
  A kubelet pulls one image at a time. While a large image arrives, every pod on the node that needs another pull stays
  in ContainerCreating, however small its own image is. Only the event "Pulled" shows it afterwards, with the time
  "including waiting". A pod whose image is on the node starts at once.

  The node is hollow, and an annotation sets how long the large image takes.
cluster: { hollowNodes: 1 }
steps:
  - run: run lab-first --image example/known:1 --labels lab=pull
  - until: { pods: lab=pull, ready: 1 }
  - run: run lab-large --image example/large:1 --labels lab=pull --annotations hollow.wherry.io/pull-time=25s
    phase: fault
    note: A pod needs an image that takes 25 s to pull.
  - until: { run: events --for pod/lab-large, matches: Pulling }
  - run: run lab-small --image example/small:1 --labels lab=pull,size=small
    name: wanted
  - run: run lab-known --image example/known:1 --labels lab=pull,size=known
  - until: { pods: size=known, ready: 1 }
    name: known
  - until: { pods: size=small, ready: 1 }
    name: small
    phase: impact
    note: The pod with the small image has started.
  - until: { pods: lab=pull, ready: 4 }
  - run: delete pods -l lab=pull
    phase: cleanup
expect:
  - name: until a pod runs whose image is on the node
    from: wanted
    to: known
    atMost: 10s
  - name: until a pod runs that needs a small image
    from: wanted
    to: small
    atLeast: 12s
    atMost: 40s
    upstream: after the large one, since serializeImagePulls is true by default
    source: https://kubernetes.io/docs/concepts/containers/images/#serial-and-parallel-image-pulls
