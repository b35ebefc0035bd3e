title: One of two DNS servers hangs
summary: >-
  One of two DNS servers hung. Requests kept failing until it had left its Service, because each query goes to one
  server at random.
description: |
  A second DNS server does not hide the failure of the first. Each query goes to one of the Service's endpoints at random,
  and a client waits five seconds before it asks again. So about half of all new connections time out, for as long as
  the server that hangs is listed as ready. CoreDNS's readiness probe has to fail three times, ten seconds apart.

  Wherry's DNS servers are not pods. They probe each other, and take as long as the kubelet would.
cluster: { nodes: 1, dns: 2 }
steps:
  - run: create deployment lab-backend --image wherry/echo:1
  - run: expose deployment lab-backend --port 8080
  - run: run lab-front --image wherry/client:1 --labels app=lab-front -- http://lab-backend.default.svc.cluster.local.:8080
  - run: expose pod lab-front --type NodePort --port 8080
  - until: { pods: "app in (lab-front,lab-backend)", ready: 2 }
    within: 120s
  - until: { endpoints: kube-system/kube-dns, count: 2 }
  - traffic: default/lab-front
    name: users
  - until: { traffic: users, is: succeeding }
  - fault: pause
    target: dns-2
    for: 5m
    name: hung
  - until: { endpoints: kube-system/kube-dns, count: 1 }
    within: 90s
    name: removed
    phase: reaction
    note: The server that hangs has left the Service kube-dns.
  - until: { traffic: users, is: succeeding }
    within: 90s
    phase: recovery
    note: The last twenty requests have succeeded.
  - stop: hung
  - until: { endpoints: kube-system/kube-dns, count: 2 }
    within: 120s
  - stop: users
    phase: cleanup
  - run: delete deployment/lab-backend service/lab-backend pod/lab-front service/lab-front
expect:
  - name: until the server leaves the Service
    from: hung
    to: removed
    atLeast: 20s
    atMost: 50s
    upstream: after three failed readiness probes, ten seconds apart
    source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#configure-probes
  - name: users' requests that fail until then
    measure: errorRate
    of: users
    from: hung
    to: removed
    atLeast: 25%
