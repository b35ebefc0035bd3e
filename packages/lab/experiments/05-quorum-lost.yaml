title: The store loses its quorum
summary: >-
  Two of the store's three members were killed, so no write could reach a majority. The API stopped and the controllers
  exited, but the application went on answering, because running pods need no control plane.
description: |
  One member of three has no quorum. It cannot become leader, so writes and linearizable reads wait until they time out.
  Running pods keep running, because kubelets and proxies keep their last known state. Nothing is rescheduled, because
  that needs a write.

  The longer it lasts, the more is lost. After 10 s the scheduler and the controller-manager have not renewed their
  Leases, and exit. After about 35 s the API server gives up its watch cache: it ends all watches, and answers even
  cached lists with 429. When a second member returns, the cluster recovers by itself, and every client lists again.
parameters:
  stores: 3 # or 5, or 7
  killed: store-followers # all but the leader; store-follower is one of them
assumesDefaults: true
cluster: { stores: '{{stores}}', nodes: 1 }
steps:
  - run: create deployment lab-alive --image wherry/echo:1 --replicas 1
  - until: { pods: app=lab-alive, ready: 1 }
    within: 120s
  - run: expose deployment lab-alive --type NodePort --port 80 --target-port 8080
  - traffic: default/lab-alive
    name: users
  - until: { traffic: users, is: succeeding }
    phase: setup
    note: An application runs, and users send requests to its Service.
  - wait: [1s, 2s]
  - fault: kill
    target: '{{killed}}'
    for: 5m
    name: lost
    note: Members of the store are killed.
  - until: { writes: stopped }
    assumesDefaults: true
    note: No write succeeds.
  - run: get --raw /api/v1/namespaces/default/pods?timeout=2s
    assumesDefaults: true
    fails: true
    note: A linearizable read needs a quorum too, and fails.
  - run: get --raw /api/v1/namespaces/default/pods?resourceVersion=0
    matches: lab-alive
    note: Reads from the API server's watch cache still work.
  - until: { fact: scheduler exited }
    assumesDefaults: true
  - until: { fact: controller-manager exited }
    assumesDefaults: true
    note: The scheduler and the controller-manager could not renew their Leases, and have exited.
  - until: { fact: a watch ended }
    assumesDefaults: true
    name: emptied
    phase: impact
    note: The API server has given up its watch cache.
  - until: { fact: a read got 429 }
    assumesDefaults: true
    within: 150s
    phase: impact
    note: The API server answers even cached lists with 429.
  - assert: { traffic: users, is: succeeding }
    for: 2s
    note: The application's users notice nothing.
  - stop: lost
    name: back
    note: The members are started again.
  - until: { writes: acknowledged }
    name: written
    note: The store has a quorum, and writes succeed again.
  - until: { fact: scheduler listed again, since: back }
    assumesDefaults: true
    within: 150s
  - until: { fact: controller-manager listed again, since: back }
    assumesDefaults: true
    within: 150s
  - until: { fact: kubelet listed again, since: back }
    assumesDefaults: true
    within: 150s
  - stop: users
    phase: cleanup
  - run: delete deployment,service lab-alive
expect:
  - name: until the API server ends its watches
    from: lost
    to: emptied
    atLeast: 25s
    atMost: 50s
  - name: from the members' return to the next write
    from: back
    to: written
    atMost: 20s
    upstream: the cluster recovers by itself when a majority is back
    source: https://etcd.io/docs/v3.5/op-guide/failures/
