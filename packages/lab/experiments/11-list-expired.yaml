title: A client pauses in the middle of a long list
summary: >-
  A client waited too long between two pages of a list. The store had compacted the list's revision meanwhile, so the
  next page got 410 Expired.
description: |
  Long lists are paginated, and every page shows the revision of the first. The store keeps that revision only until it
  is compacted. The API servers do that every five minutes, up to the revision of five minutes before; here they do it
  every ten seconds. A later request for the next page gets 410 Expired and a new continue token, which resumes at the same
  key but at the current revision. A client that needs a consistent list must start over; otherwise it misses changes.
steps:
  - run: up --kube-apiserver-arg etcd-compaction-interval=10s
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: lab-page-$n }, data: { n: $n } }
    times: 20
    phase: setup
    note: The store's history is compacted every ten seconds.
  - run: get --raw /api/v1/namespaces/default/configmaps?limit=5
    matches: '"continue": ?"([^"]+)"'
    saveAs: token
    name: paused
    phase: fault
    note: A client reads the first page of a list, and keeps its continue token.
  - run: get --raw /api/v1/namespaces/default/configmaps?limit=5&continue={{token}}
    note: the next page works until its revision is compacted
  - until: { run: 'get --raw /api/v1/namespaces/default/configmaps?limit=5&continue={{token}}', matches: 'too old|Expired' }
    within: 120s
    name: refused
    phase: impact
    note: The same token now gets 410 Expired.
  - run: get --raw /api/v1/namespaces/default/configmaps?limit=500
    phase: recovery
    note: A new list works.
  - run: up --kube-apiserver-arg etcd-compaction-interval-
    phase: cleanup
expect:
  - name: from the first page until the next is refused
    from: paused
    to: refused
    atLeast: 8s
    atMost: 60s
    upstream: a continue token expires after a short time, by default five minutes, and then gets 410
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#retrieving-large-results-sets-in-chunks
