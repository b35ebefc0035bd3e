title: Three of four nodes fall silent at once
learn: |
  One silent node is probably broken. When most of them are silent, the fault is more likely between them and the control plane, and
  moving everything to the few that are left would break those as well. In a small cluster evictions stop altogether once more than
  55 % of a zone, and more than two nodes, are not ready. Whoever was found silent before that may still lose its pods.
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
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: kubernetes.io/hostname
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: { matchLabels: { app: lab-spread } }
              containers: [{ name: web, image: "wherry/echo:1" }]
  - until: { pods: app=lab-spread, ready: 4 }
    within: 120s
  - fault: unplug
    target: node-2,node-3,node-4
    for: 20m
    as: silent
  - until: { node: node-2, ready: false }
    within: { upstream: 80s, fast: 20s }
  - until: { node: node-4, ready: false }
    within: { upstream: 80s, fast: 20s }
    as: noticed
  - holds: { run: get pods -l app=lab-spread, says: '(Running[^]*){3}' }
    for: { upstream: 340s, fast: 30s }
    note: one node after the other would have lost its pod by now
  - mend: silent
    as: back
  - until: { pods: app=lab-spread, ready: 4 }
    within: 90s
    as: whole
  - delete: deployments/lab-spread
expect:
  - what: from the nodes' return until all pods are ready
    from: back
    to: whole
    atMost: 60s
    upstream: pods that were not evicted are ready as soon as their kubelets say so
    source: https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction
