apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1.far.example.com }
spec: { group: far.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10, insecureSkipTLSVerify: true, service: { name: s, namespace: n, port: 443 } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: crates.oracle.example.com }
spec:
  group: oracle.example.com
  scope: Namespaced
  names: { plural: crates, singular: crate, kind: Crate, listKind: CrateList, shortNames: [ct], categories: [all] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale: { specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector }
      additionalPrinterColumns: [{ name: Size, type: integer, format: int32, jsonPath: .spec.size, description: big, priority: 1 }]
      selectableFields: [{ jsonPath: .spec.color }]
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              x-kubernetes-validations: [{ rule: self.size < 9, message: too big, reason: FieldValueInvalid, fieldPath: .size }]
              properties:
                size: { type: integer, default: 1, minimum: 0 }
                color: { type: string }
                tags: { type: array, x-kubernetes-list-type: set, items: { type: string } }
    - name: v1beta1
      served: true
      storage: false
      deprecated: true
      deprecationWarning: use v1
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1]
      clientConfig: { service: { namespace: n, name: s, path: /convert, port: 443 }, caBundle: "" }
