title: A worker node loses power
summary: >-
  A node lost power. Requests to its pods failed until its missing heartbeat was noticed. The pods were replaced only
  much later, because by default they tolerate an unreachable node for five minutes.
description: |
  The control plane gets no notice; the kubelet just stops renewing its Lease. After 50 seconds the node is marked
  NotReady and tainted, and its pods are removed from the endpoints of their Services. Pods tolerate the taint for 300
  seconds. Only then are they evicted and replaced, almost six minutes after the failure.

  The old pods stay Terminating, because only their kubelet can confirm that their containers have stopped.
parameters:
  grace: { upstream: 50s, fast: 4s } # how long a node may be silent
  toleration: { upstream: 300, fast: 2 } # how many seconds a pod then stays on it, up to 780
assumesDefaults: true
cluster:
  nodes: 2
  kubeControllerManagerArg: ['node-monitor-grace-period={{grace}}']
  kubeApiserverArg: ['default-unreachable-toleration-seconds={{toleration}}']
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
    name: users
  - until: { traffic: users, is: succeeding }
    phase: setup
    note: Four pods run on two nodes, and users send requests to their Service.
  - wait: [1s, 2s]
  - fault: kill-node
    target: node-2
    for: 15m
    name: died
    note: node-2 loses power. Its pods still count as ready, so the requests that go to them fail.
  - until: { node: node-2, ready: false }
    within: { upstream: 80s, fast: 20s }
    name: noticed
    note: The missing heartbeat has been noticed, and node-2 is NotReady.
  - until: { traffic: users, is: succeeding }
    name: rerouted
    phase: recovery
    note: The pods on the dead node have left the Service. Nothing replaces them until their toleration ends.
  - until: { pods: app=lab-web, ready: 4, notOnNode: node-2 }
    within: { upstream: 360s, fast: 60s }
    name: replaced
    phase: recovery
    note: Four pods are ready again, all on node-1.
  - run: get pods -l app=lab-web
    matches: Terminating
    note: The old pods stay Terminating, since only their kubelet can confirm that they have stopped.
  - stop: died
    note: The node is switched on again. Its old pods are gone for good.
  - until: { node: node-2, ready: true }
    within: 120s
  - stop: users
    phase: cleanup
  - run: delete deployment,service lab-web
  - until: { pods: app=lab-web, ready: 0 }
expect:
  - name: until the node counts as NotReady
    from: died
    to: noticed
    atLeast: { upstream: 38s, fast: 2s }
    atMost: { upstream: 65s, fast: 12s }
    upstream: 50 s (node-monitor-grace-period), checked every 5 s
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: users' requests that fail until then
    measure: errorRate
    of: users
    from: died
    to: noticed
    atLeast: 20%
    upstream: the share of the dead node's pods, which are still listed as ready
  - name: users' requests that fail while the pods wait for their eviction
    measure: errorRate
    of: users
    from: rerouted
    to: replaced
    atMost: 5%
    upstream: none, since pods that are not ready get no traffic
  - name: until all pods run elsewhere
    from: died
    to: replaced
    atLeast: { upstream: 330s, fast: 4s }
    atMost: { upstream: 390s, fast: 40s }
    upstream: 300 s more (tolerationSeconds), about 350 s in all
    source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
