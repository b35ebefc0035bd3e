title: The checks of the pod garbage collector
description: |
  A pod that is deleted before it is scheduled is marked Failed at the next check, which shows when that is. Another pod names a node that
  does not exist.

  wherry lab run pod-gc.yaml --official all --set after=1s,12s
parameters:
  after: 1s
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - times: 2
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: unscheduled-$n, finalizers: [example.com/kept] }
        spec: { containers: [{ name: web, image: 'wherry/echo:1' }] }
  - delete: pods/default/unscheduled-1
  - { until: { object: pods/default/unscheduled-1, contains: { status: { phase: Failed } } }, name: checked }
  - wait: '{{after}}'
  - delete: pods/default/unscheduled-2
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: orphan }
        spec: { nodeName: missing, containers: [{ name: web, image: 'wherry/echo:1' }] }
    name: orphaned
  - { until: { object: pods/default/unscheduled-2, contains: { status: { phase: Failed } } }, name: checked-again }
  - { until: { object: pods/default/orphan, exists: false }, within: 90s, name: collected }
expect:
  - { name: from one check to the next, from: checked, to: checked-again }
  - { name: until the pod of the missing node is gone, from: orphaned, to: collected }
