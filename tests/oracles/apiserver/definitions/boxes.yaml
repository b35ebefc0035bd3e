apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: boxes.oracle.example.com }
spec:
  group: oracle.example.com
  scope: Namespaced
  names: { plural: boxes, singular: box, kind: Box, shortNames: [bx], categories: [all] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale: { specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector }
      additionalPrinterColumns:
        - { name: Size, type: integer, jsonPath: .spec.size, description: How big it is }
        - { name: Color, type: string, jsonPath: .spec.color, priority: 1 }
        - { name: Since, type: date, jsonPath: .spec.since }
        - { name: Parts, type: string, jsonPath: ".spec.parts[*].name" }
        - { name: Weight, type: number, jsonPath: .spec.weight }
        - { name: Sealed, type: boolean, jsonPath: .spec.sealed }
      selectableFields: [{ jsonPath: .spec.color }, { jsonPath: .spec.size }]
      schema:
        openAPIV3Schema:
          type: object
          description: What things are kept in
          required: [spec]
          properties:
            spec:
              type: object
              required: [size]
              x-kubernetes-validations:
                - { rule: "self.size < 9 || self.sealed", message: big boxes are sealed }
                - rule: "!has(oldSelf.color) || (has(self.color) && self.color == oldSelf.color)"
                  messageExpression: "'color was ' + oldSelf.color"
                  reason: FieldValueForbidden
                  fieldPath: .color
              properties:
                size: { type: integer, format: int32, minimum: 1, maximum: 20 }
                color: { type: string, maxLength: 10, enum: [red, green, blue] }
                weight: { type: number, exclusiveMinimum: true, minimum: 0, multipleOf: 0.5 }
                sealed: { type: boolean, default: false }
                port: { x-kubernetes-int-or-string: true }
                owner: { type: string, format: email, minLength: 3, maxLength: 40, pattern: "^[a-z@.]+$" }
                since: { type: string, format: date-time, nullable: true }
                tags: { type: array, maxItems: 3, minItems: 1, x-kubernetes-list-type: set, items: { type: string, maxLength: 10 } }
                parts:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties: { name: { type: string }, count: { type: integer, default: 2 } }
                measures: { type: object, maxProperties: 3, additionalProperties: { type: integer } }
                anything: { type: object, x-kubernetes-preserve-unknown-fields: true }
                template: { type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true }
                either:
                  type: object
                  properties: { left: { type: integer }, right: { type: integer } }
                  oneOf: [{ required: [left] }, { required: [right] }]
            status:
              type: object
              properties:
                size: { type: integer }
                selector: { type: string }
                phase: { type: string, enum: [Open, Closed] }
