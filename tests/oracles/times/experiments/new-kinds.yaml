title: The garbage collector finds a new kind
description: |
  An object that is deleted in the foreground stays until the garbage collector watches its kind. The first shows when the manager looks
  for new kinds.

  wherry lab run new-kinds.yaml --official all --set after=1s,15s
parameters:
  after: 1s
steps:
  - wait: 3s
  - apply:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: widgets.example.com }
        spec:
          group: example.com
          scope: Namespaced
          names: { plural: widgets, kind: Widget }
          versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
  - wait: 3s
  - apply: [{ apiVersion: example.com/v1, kind: Widget, metadata: { name: a, finalizers: [foregroundDeletion] } }]
  - delete: widgets/default/a
  - { until: { object: widgets/default/a, exists: false }, name: found }
  - wait: '{{after}}'
  - apply:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: gadgets.example.com }
        spec:
          group: example.com
          scope: Namespaced
          names: { plural: gadgets, kind: Gadget }
          versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
  - wait: 3s
  - apply: [{ apiVersion: example.com/v1, kind: Gadget, metadata: { name: a, finalizers: [foregroundDeletion] } }]
  - delete: gadgets/default/a
  - { until: { object: gadgets/default/a, exists: false }, name: found-again }
expect:
  - { name: from one discovery to the next, from: found, to: found-again }
