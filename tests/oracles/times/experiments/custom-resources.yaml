title: What does the API server wait for around a CustomResourceDefinition?
description: |
  It holds a create for 2 s if the definition has just been established, and looks every 5 s whether the objects of a deleted definition have gone.

  wherry lab run custom-resources.yaml --official all --set held=1s,6s
parameters: { held: 1s }
steps:
  - name: defined
    apply:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: widgets.example.com }
        spec:
          group: example.com
          scope: Namespaced
          names: { plural: widgets, singular: widget, kind: Widget }
          versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
  - until: { object: customresourcedefinitions/widgets.example.com, contains: { status: { conditions: [{ type: Established, status: 'True' }] } } }
  - { run: create -f ../manifests/widget.yaml, name: created }
  - { delete: customresourcedefinitions/widgets.example.com, name: deleted }
  - wait: '{{held}}'
  - run: patch widget a --type merge -p '{"metadata":{"finalizers":null}}'
  - { until: { object: customresourcedefinitions/widgets.example.com, exists: false }, name: gone }
expect:
  - { name: until the first object, from: defined, to: created }
  - { name: until the definition is gone, from: deleted, to: gone }
