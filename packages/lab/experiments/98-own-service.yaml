title: How do your workloads do when nodes are drained, or die?
summary: Each workload meets a rolling drain, the death of its worst node, and the loss of its worst zone.
description: |
  This loads your manifests: a file, a folder, a kustomization, the output of "helm template" or of "kubectl get -o yaml".
  Each workload meets its own worst case: a rolling drain, the death of its worst node, and the loss of its worst zone.
  Its pods stand as close together as its own rules allow, so luck spares none. A pod on a dead node counts as lost at once.

  It also sends twenty requests a second for "/" to the first port of one Service, if its pods answer. They enter at node-1,
  which stands for a load balancer and gets no pods. It finds hazards, but cannot show that an application is safe.

  wherry lab run own-service --simulate --set manifests=app.yaml --set bound=30s
parameters:
  manifests: examples/echo.yaml # list several to compare them
  service: echo # it gets the requests
  namespace: default # for objects that name none; unless it is set, the one that the others name
  nodes: 7 # with node-1
  toleration: { upstream: 300, fast: 2 } # the seconds for which a pod stays on a dead node, unless it says otherwise
  zones: 3
  cpu: 4 # of each node
  memory: 8Gi
  volumes: zonal # or local
  reboot: { upstream: 1m, fast: 2s } # for how long a drained node stays away
  patience: { upstream: 15m, fast: 2m } # how long each wait may take
  bound: none # the longest that a workload may be without a pod
cluster:
  nodes: '{{nodes}}'
  zones: '{{zones}}'
  nodeCpu: '{{cpu}}'
  nodeMemory: '{{memory}}'
  kubeApiserverArg: ['default-unreachable-toleration-seconds={{toleration}}']
  # No workload waits for the requests or the image pulls that another one causes.
  kubeControllerManagerArg: &unlimited [kube-api-qps=1000, kube-api-burst=1000]
  kubeSchedulerArg: *unlimited
  kubeletArg: [kube-api-qps=1000, kube-api-burst=1000, registry-qps=0]
# These steps only start the application. "wherry lab run own-service" plays its short experiments in their place, each as
# often as the manifests need, and "wherry lab show own-service" lists them.
steps:
  - load: '{{manifests}}'
    namespace: '{{namespace}}'
    expose: '{{namespace}}/{{service}}'
  - until: { workloads: ready }
    within: '{{patience}}'
