title: An upgrade removes the node label that the network depends on
summary: >-
  A node lost the label by which a DaemonSet selected it. The controller removed the pod that all traffic passed, and
  reported no error, because a selector may match nothing.
description: |
  During an upgrade from Kubernetes 1.23 to 1.24, the site stopped working. The cluster's Calico route reflectors
  were selected by the label node-role.kubernetes.io/master, which 1.24 removes from running clusters. Their
  configuration was years old and in no repository, and those who knew it had moved on. The team restored the cluster
  from a backup, and found the cause only afterwards. The outage lasted 314 minutes.

  A selector that matches nothing is not an error. The controller does as it is told, and reports that all of zero pods
  are ready.
incident:
  where: Reddit, 2023
  source: https://www.reddit.com/r/RedditEng/comments/11xx5o0/you_broke_reddit_the_piday_outage/
  read: the report's opening, and passages on the restore and the cause that others quote.
  differences: >-
    There is no Calico and no BGP. A DaemonSet that selects the label, and through which every request passes, stands
    for the route reflectors. The upgrade is the removal of the label. The repair changes the selector; for a restore
    see the experiment backup-restored.
cluster: { nodes: 1 }
steps:
  - run: label node node-1 node-role.kubernetes.io/master= node-role.kubernetes.io/control-plane=
  - run: create deployment lab-site --image wherry/echo:1
  - run: expose deployment lab-site --port 8080
  - apply:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: lab-router }
        spec:
          selector: { matchLabels: { app: lab-router } }
          template:
            metadata: { labels: { app: lab-router } }
            spec:
              nodeSelector: { node-role.kubernetes.io/master: "" }
              containers: [{ name: router, image: "wherry/client:1", args: ["http://lab-site.default.svc.cluster.local.:8080"] }]
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-router }
        spec: { type: NodePort, selector: { app: lab-router }, ports: [{ port: 8080 }] }
  - until: { pods: "app in (lab-site,lab-router)", ready: 2 }
    within: 120s
  - traffic: default/lab-router
    name: users
  - until: { traffic: users, is: succeeding }

  - run: label node node-1 node-role.kubernetes.io/master-
    name: upgraded
    phase: fault
    note: The upgrade removes the label node-role.kubernetes.io/master from the node.
  - until: { endpoints: default/lab-router, count: 0 }
  - until: { traffic: users, is: failing }
    name: down
  - parallel:
      - assert: { pods: app=lab-site, ready: 1 }
        for: 4s
      - run: rollout status daemonset/lab-router --timeout=10s
        matches: successfully rolled out
        phase: impact
        note: Nothing reports a problem. The site's pod is ready, and the DaemonSet counts as rolled out, with no pod.
    name: unnoticed
  - wait: 3s
    note: until the requests sent so far have timed out, so that no retransmission of theirs meets the repair

  - run: >-
      patch daemonset lab-router -p
      '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/master":null,"node-role.kubernetes.io/control-plane":""}}}}}'
    name: repaired
    phase: recovery
    note: An operator changes the selector to node-role.kubernetes.io/control-plane.
  - until: { traffic: users, is: succeeding }
    name: recovered
    phase: recovery
    note: The router runs again, and the last twenty requests have succeeded.
  - stop: users
    phase: cleanup
  - run: delete deployment/lab-site service/lab-site daemonset/lab-router service/lab-router
  - run: label node node-1 node-role.kubernetes.io/control-plane-
expect:
  - name: from the removal of the label until requests fail
    from: upgraded
    to: down
    atMost: 15s
  - name: users' requests that fail while everything looks healthy
    measure: errorRate
    of: users
    from: down
    to: unnoticed
    atLeast: 90%
  - name: from the repair until users are served
    from: repaired
    to: recovered
    atMost: 60s
