- reason: Upstream's lists of custom resources have an empty continue token, which means the same as none.
  entries:
    - suite: extremes
      cases:
        - an object that is deep
        - an object that is odd
        - the kinds are served
      differences:
        - at: body.metadata.continue
          official: ''
          wherry: <absent>
    - suite: lifecycle
      cases:
        - Box full
        - Box least
      differences:
        - at: body.metadata.continue
          official: ''
          wherry: <absent>

- reason: Upstream names a line of its source.
  entries:
    - suite: subresources
      cases:
        - /apis/oracle.example.com/v1/namespaces/oracle/boxes scale
      differences:
        - at: body.message
          official: no kind is registered for the type v1.Scale in scheme "k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go:781"
          wherry: 'Box in version "v1" cannot be handled as a Scale: no kind "Box" is registered for version "oracle.example.com/v1" in scheme "pkg/api/legacyscheme/scheme.go:30"'

- reason: In Wherry an integer may be a multiple of a fraction. Upstream cuts the factor to 0.
  entries:
    - suite: invalid-objects
      cases:
        - 'Box full: spec.weight = -1'
        - 'Box full: spec.weight = 0'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueInvalid spec.weight: Invalid value: 0: factor MultipleOf declared for spec.weight must be positive: 0'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'Box full: spec.weight = 1'
        - 'Box full: spec.weight = 2147483648'
        - 'Box full: spec.weight = 65536'
        - 'Box least: spec.weight = 1'
      steps: [1]
      differences:
        - at: status
          official: 422
          wherry: 201
    - suite: invalid-updates
      cases:
        - 'Box full-standing: spec.weight = -1'
        - 'Box full-standing: spec.weight = 0'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueInvalid spec.weight: Invalid value: 0: factor MultipleOf declared for spec.weight must be positive: 0'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'Box full-standing: spec.weight = 1'
        - 'Box full-standing: spec.weight = 2147483648'
        - 'Box full-standing: spec.weight = 65536'
        - 'Box least-standing: spec.weight = 1'
      steps: [2]
      differences:
        - at: status
          official: 422
          wherry: 200

- reason: With two versions marked for storage, upstream also reports that none is stored.
  entries:
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions = [{"name":"v1","served":true,"storage":true,"subresources":{"status":{},"scale…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueInvalid status.storedVersions: Invalid value: <structure>: must have the storage version v1'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions = [{"name":"v1","served":true,"storage":true,"subresources":{"status":{},"scale…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueInvalid status.storedVersions: Invalid value: <structure>: must have the storage version v1'
          wherry: <absent>

- reason: For a schema with many errors, the two report different ones.
  entries:
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.definitions[x].$ref: Forbidden: $ref is not supported", "Fi… <sha256 9e9575c80827>'
          wherry: ''
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.properties[x].additionalProperties: Forbidden: must not be … <sha256 7f6a181963e7>'
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.definitions[x].$ref: Forbidden: $ref is not supported", "Fi… <sha256 9e9575c80827>'
          wherry: ''
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.properties[x].additionalProperties: Forbidden: must not be … <sha256 7f6a181963e7>'
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.anyOf[0].additionalProperties: Forbidden: must be undefined… <sha256 9c2c77c7e2d1>'
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.allOf[0].additionalProperties: Forbidden: must be undefined… <sha256 93735e9c4dda>'
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.not.definitions[x].$ref: Forbidden: $ref is not supported",… <sha256 a4c0b88cd78c>'
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.not.additionalProperties: Forbidden: must be undefined to b… <sha256 1de52682887d>'
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.oneOf[0].additionalProperties: Forbidden: must be undefined… <sha256 00570029c0be>'
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.allOf[0].additionalProperties: Forbidden: must be undefined… <sha256 93735e9c4dda>'
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.anyOf[0].additionalProperties: Forbidden: must be undefined… <sha256 9c2c77c7e2d1>'
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.not.definitions[x].$ref: Forbidden: $ref is not supported",… <sha256 a4c0b88cd78c>'
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.not.additionalProperties: Forbidden: must be undefined to b… <sha256 1de52682887d>'
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.1.schema.openAPIV3Schema.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
      differences:
        - at: body.details.causes (items that the other lacks)
          official: ''
          wherry: '"FieldValueForbidden spec.versions[1].schema.openAPIV3Schema.oneOf[0].additionalProperties: Forbidden: must be undefined… <sha256 00570029c0be>'

- reason: In Wherry, managedFields can be reset for custom resources too.
  entries:
    - suite: invalid-updates
      cases:
        - 'Box full-standing: metadata.managedFields = []'
      differences:
        - at: body.metadata.managedFields
          official: '[{"apiVersion":"oracle.example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:app":{}}}… <sha256 a30958a7339e>'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'Box least-standing: metadata.managedFields = []'
      differences:
        - at: body.metadata.managedFields
          official: [{apiVersion: oracle.example.com/v1, fieldsType: FieldsV1, fieldsV1: {f:spec: {'.': {}, f:sealed: {}, f:size: {}}}, manager: unknown, operation: Update, time: <time>}]
          wherry: <absent>
