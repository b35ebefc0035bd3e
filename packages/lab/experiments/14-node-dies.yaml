title: A worker node loses its power
learn: |
  Nobody tells the control plane. The node's kubelet renews its lease no more; after 50 seconds of silence the node counts as
  NotReady, its pods leave the endpoints of their Services, and it gets a taint. Pods tolerate that taint for 300 seconds. Only
  then are they deleted, and others take their place: after almost six minutes in all.

  The old pods stay Terminating, since only their kubelet could say that their containers have ended.
cluster: { nodes: 2 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-web }
        spec:
          replicas: 4
          selector: { matchLabels: { app: lab-web } }
          template:
            metadata: { labels: { app: lab-web } }
            spec:
              containers:
                - name: web
                  image: wherry/echo:1
                  readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 2 }
  - until: { pods: app=lab-web, ready: 4 }
    within: 90s
  - run: expose deployment lab-web --type NodePort --port 80 --target-port 8080
  - traffic: default/lab-web
    as: users
  - until: { traffic: users, is: answered }
  - wait: [1s, 2s]
  - fault: kill-node
    target: node-2
    for: 15m
    as: died
  - until: { node: node-2, ready: false }
    within: { upstream: 80s, fast: 20s }
    as: noticed
    note: until now, each request that is sent its way is lost
  - until: { pods: app=lab-web, ready: 4, notOnNode: node-2 }
    within: { upstream: 360s, fast: 60s }
    as: replaced
  - until: { traffic: users, is: answered }
  - run: get pods -l app=lab-web
    says: Terminating
  - mend: died
    note: the node comes back, its old pods are gone for good
  - until: { node: node-2, ready: true }
  - mend: users
  - run: delete deployment,service lab-web
  - until: { pods: app=lab-web, ready: 0 }
expect:
  - what: until the node counts as NotReady
    from: died
    to: noticed
    atLeast: { upstream: 38s, fast: 2s }
    atMost: { upstream: 65s, fast: 12s }
    upstream: 50 s (node-monitor-grace-period), looked at every 5 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - what: until all pods run elsewhere
    from: died
    to: replaced
    atLeast: { upstream: 330s, fast: 4s }
    atMost: { upstream: 390s, fast: 40s }
    upstream: 300 s more (tolerationSeconds), about 350 s in all
    source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
