title: When is a pod tried again after an error?
description: |
  A cluster without nodes is an error for the scheduler, so the pod backs off, and the first node does not end that back-off.

  wherry lab run scheduler-back-off.yaml --official all --set empty=6s,21s
parameters: { empty: 6s }
steps:
  - wait: 2s
  - name: created
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: a }
        spec: { tolerations: [{ operator: Exists }], containers: [{ name: c, image: 'app:1' }] }
  - wait: '{{empty}}'
  - apply:
      - { apiVersion: v1, kind: Node, metadata: { name: late }, status: { allocatable: { pods: '10' }, capacity: { pods: '10' } } }
  - { until: { object: pods/default/a, contains: { spec: { nodeName: late } } }, name: bound }
  - run: delete pod a --force --grace-period 0
  - delete: nodes/late
expect:
  - { name: until it is bound, from: created, to: bound }
