title: An API server starts, and forbids everything
summary: >-
  An API server started while the store had no quorum. It could not read the roles, so it answered clients with 403
  Forbidden until it gave up.
description: |
  An API server answers as soon as it listens, and authorizes from a cache that it fills afterwards. Until then it knows
  no role, and answers everybody but the group system:masters with 403. Usually that lasts a moment, and fills the logs of
  a restart with "forbidden". Here the store has no quorum, so it lasts until the server gives up: the post-start hook that
  checks the allocations of Services has a minute.

  kubeadm's admin.conf has its rights from a role, so it is refused too. Only super-admin.conf is in that group.

  With --mitigation startup-gate a request waits 5 s for the server to be ready.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: kill
    target: apiserver
    for: 5m
    name: killed
  - fault: kill
    target: store-followers
    for: 5m
    name: down
  - wait: 3s
  - stop: killed
  - until: { run: get --raw /api/v1/pods --as system:kube-scheduler --request-timeout 4s, matches: cannot list resource "pods" }
    name: forbidden
    phase: impact
    note: The scheduler is told that it may not list pods, although its role has not changed.
  - until: { fact: apiserver exited }
    within: 120s
    name: exited
    phase: reaction
    note: The API server has given up, and exited.
  - stop: down
  - until: { writes: acknowledged }
    within: 120s
  - until: { run: get --raw /api/v1/pods --as system:kube-scheduler, matches: PodList }
  - until: { fact: scheduler listed again }
    within: 180s
  - until: { fact: controller-manager listed again }
    within: 180s
expect:
  - name: from the first 403 until the API server exits
    from: forbidden
    to: exited
    atLeast: 40s
    atMost: 80s
