title: An API server starts while the store is down
summary: >-
  An API server started while the store was down. It answered nothing and exited, so the symptom was a crash loop of a
  server that had no fault.
description: |
  An API server that cannot connect to the store serves nothing, and exits after 20 s with "error creating storage factory".
  It is started again after a back-off that doubles each time. Clients see only failed connections and a crash loop of
  the API server, although nothing is wrong with it, and the API returns later than the store does.

  With --mitigation wait-for-store it answers, names the store on /readyz, and is ready as soon as the store is.
steps:
  - wait: [1s, 2s]
  - fault: kill
    target: apiserver
    for: 5m
    name: killed
  - fault: kill
    target: store
    for: 5m
    name: down
  - stop: killed
    name: started
  - wait: 3s
  - run: get --raw /readyz
    fails: true
    matches: Cannot reach the API server|ECONNREFUSED
    phase: impact
    note: The API server runs, but answers nothing, not even its health checks.
  - until: { fact: apiserver exited }
    within: 90s
    name: exited
    phase: reaction
    note: The API server has given up, and exited.
  - stop: down
    name: repaired
  - until: { writes: acknowledged }
    within: 120s
    name: written
  - until: { fact: scheduler listed again }
    within: 180s
  - until: { fact: controller-manager listed again }
    within: 180s
expect:
  - name: from its start until the API server exits
    from: started
    to: exited
    atLeast: 18s
    atMost: 45s
  - name: from the store's return until the next write
    from: repaired
    to: written
    atLeast: 5s
    atMost: 60s
    upstream: a container that exits is restarted after 10 s, 20 s, 40 s, and so on up to five minutes
    source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
