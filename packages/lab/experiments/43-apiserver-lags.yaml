title: Clients move to an API server whose cache is behind
summary: >-
  Clients were moved to an API server whose cache was behind. They saw no older state and no event twice, because that
  server compares its cache with their resourceVersion and the store's.
description: |
  Each API server has its own watch cache. Here one cache falls behind, the other API server dies, and the balancer sends
  its clients to the one that is left. They have seen a newer resourceVersion than it has. A consistent list waits 3 s for
  its cache and is then read from the store, and a resumed watch gets only what follows the client's resourceVersion.

  With --bug list-from-stale-cache it answers lists at once, and the resourceVersion goes back. With
  --bug replay-watch-events a watcher gets changes a second time.
cluster: { apiservers: 2 }
steps:
  - fault: kill
    target: apiserver-2
    for: 60s
    name: killed
    note: so that the clients use apiserver-1
  - wait: 1s
  - until: { writes: acknowledged }
  - stop: killed
  - until: { run: status, matches: 'apiserver-2 .* healthy' }
    phase: setup
    note: The clients use apiserver-1.
  - fault: stale-cache
    target: apiserver-2
    delay: 3m
    for: 3m
    name: stale
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-new }
        spec: { terminationGracePeriodSeconds: 0, containers: [{ name: web, image: "wherry/echo:1" }] }
    note: apiserver-1 sends this pod to the watcher; apiserver-2 does not have it yet
  - wait: 2s
  - fault: kill
    target: apiserver-1
    for: 3m
    name: moved
  - wait: 8s
  - stop: stale
    name: fresh
  - until: { writes: acknowledged }
    name: written
  - stop: moved
  - delete: pods/lab-new
    phase: cleanup
expect:
  - name: from the end of the lag until the next write
    from: fresh
    to: written
    atMost: 30s
    upstream: a consistent read never returns data that is older than the store's
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions
