title: A controller backs off while its writes are refused
description: |
  A ReplicaSet names a service account that does not exist yet. Its controller tries again after 5 ms, and twice as
  long each time, and nothing tells it when the account appears.

  wherry lab run controller-back-off.yaml --official all --set missing=6s,23s
parameters: { missing: 6s }
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: web }
        spec:
          replicas: 1
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              serviceAccountName: late
              containers: [{ name: web, image: 'wherry/echo:1' }]
    name: asked
  - wait: '{{missing}}'
  - apply:
      - { apiVersion: v1, kind: ServiceAccount, metadata: { name: late } }
  - { until: { object: replicasets/default/web, contains: { status: { replicas: 1 } } }, within: 90s, name: created }
expect:
  - { name: until the pod exists, from: asked, to: created }
