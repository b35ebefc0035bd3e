title: Three of four nodes become unreachable at once
summary: >-
  Three of four nodes became unreachable. Kubernetes stopped evicting their pods, because so wide a failure is more
  likely the network's, and one node could not take them all.
description: |
  One unreachable node is probably broken. When most nodes are unreachable, the fault is more likely in the network or
  the control plane, and moving every pod to the remaining nodes would overload them. In a small cluster evictions stop
  once more than 55 % of a zone, and more than two nodes, are not ready. The two nodes that were marked unreachable before
  that point may still lose their pods.
cluster: { nodes: 4 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-spread }
        spec:
          replicas: 4
          selector: { matchLabels: { app: lab-spread } }
          template:
            metadata: { labels: { app: lab-spread } }
            spec:
              # By default a pod stays on an unreachable node for 300 s.
              tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }]
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: kubernetes.io/hostname
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: { matchLabels: { app: lab-spread } }
              containers: [{ name: web, image: "wherry/echo:1" }]
  - until: { pods: app=lab-spread, ready: 4 }
    within: 120s
  - fault: disconnect-node
    target: node-2,node-3,node-4
    for: 20m
    name: silent
  - until: { node: node-2, ready: false }
    within: { upstream: 80s, fast: 20s }
  - until: { node: node-4, ready: false }
    within: { upstream: 80s, fast: 20s }
    name: noticed
  - assert: { run: get pods -l app=lab-spread, matches: '(Running[^]*){2}' }
    for: 45s
    phase: reaction
    note: Evictions stop, although at the normal rate all three nodes would lose their pods within half a minute.
  - stop: silent
    name: back
  - until: { pods: app=lab-spread, ready: 4 }
    within: 180s
    name: whole
  - delete: deployments/lab-spread
    phase: cleanup
expect:
  - name: from the nodes' return until all pods are ready
    from: back
    to: whole
    atMost: 120s
    upstream: a kubelet's watch backs off for up to 60 s, and its next sync of statuses makes the pods ready
    source: https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction
