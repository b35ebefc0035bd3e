title: The request limit of the garbage collector
description: |
  Three owners are deleted, one with each policy. The number of requests for each dependent decides the time.

  wherry lab run garbage-collector-rate.yaml --official all --set dependents=40,200
parameters:
  dependents: 40
steps:
  - apply: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: background } }]
  - { run: "get configmap background -o jsonpath={.metadata.uid}", matches: '\S+', saveAs: background }
  - times: '{{dependents}}'
    apply:
      - apiVersion: v1
        kind: Secret
        metadata:
          name: background-$n
          labels: { owner: background }
          ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: background, uid: '{{background}}', blockOwnerDeletion: true }]
  - apply: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: foreground } }]
  - { run: "get configmap foreground -o jsonpath={.metadata.uid}", matches: '\S+', saveAs: foreground }
  - times: '{{dependents}}'
    apply:
      - apiVersion: v1
        kind: Secret
        metadata:
          name: foreground-$n
          labels: { owner: foreground }
          ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: foreground, uid: '{{foreground}}', blockOwnerDeletion: true }]
  - apply: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: orphan } }]
  - { run: "get configmap orphan -o jsonpath={.metadata.uid}", matches: '\S+', saveAs: orphan }
  - times: '{{dependents}}'
    apply:
      - apiVersion: v1
        kind: Secret
        metadata:
          name: orphan-$n
          labels: { owner: orphan }
          ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: orphan, uid: '{{orphan}}', blockOwnerDeletion: true }]
  - wait: 3s
  - { delete: configmaps/default/background, name: background-deleted }
  - { until: { run: get secrets -l owner=background -o name, matches: '^(?![\s\S]*secret/)' }, name: background-done }
  - wait: 2s
  - { run: delete configmap foreground --cascade=foreground --wait=false, name: foreground-deleted }
  - { until: { object: configmaps/default/foreground, exists: false }, name: foreground-done }
  - wait: 2s
  - { run: delete configmap orphan --cascade=orphan --wait=false, name: orphan-deleted }
  - { until: { object: configmaps/default/orphan, exists: false }, name: orphan-done }
expect:
  - { name: deletion in the background, from: background-deleted, to: background-done }
  - { name: deletion in the foreground, from: foreground-deleted, to: foreground-done }
  - { name: orphaning, from: orphan-deleted, to: orphan-done }
