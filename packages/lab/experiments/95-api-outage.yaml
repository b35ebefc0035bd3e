title: Does recovery grow with the length of an API outage?
summary: >-
  The only API server was away for {{outage}}. It took writes again soon after its return, and the controllers acted on
  them later.
description: |
  After a short outage the controller-manager still leads, but its watches get 410 and its informers back off before they
  list again. After 10 s it exits instead, and is restarted after another 10 s. The new process waits for the old Lease to
  expire, and that wait begins only when it can read the Lease. So recovery has a ceiling, however long the outage was.

  wherry lab run api-outage --simulate --set outage=2s,5s,20s,1m,5m --seeds 5
parameters:
  outage: 20s
steps:
  - wait: [1s, 3s]
  - fault: kill
    target: apiserver
    name: killed
  - wait: '{{outage}}'
  - stop: killed
    name: back
  - until: { writes: acknowledged }
    name: written
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-after } }
  - until: { object: serviceaccounts/lab-after/default, exists: true }
    within: 10m
    name: reconciled
    phase: recovery
    note: A controller has acted on a new namespace.
  - delete: namespaces/lab-after
    phase: cleanup
expect:
  - name: until a write
    from: back
    to: written
  - name: until controllers work
    from: back
    to: reconciled
