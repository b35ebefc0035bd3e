- reason: The parsers word their errors differently for bad YAML and for bytes that are not UTF-8.
  entries:
    - suite: requests
      cases:
        - GET /api/v1/namespaces/oracle/configmaps?continue=nonsense
        - GET /api/v1/namespaces/oracle/configmaps?limit=1&continue=nonsense
      differences:
        - at: body.message
          official: … '\u009e' …
          wherry: … 'ï' …
    - suite: requests
      cases:
        - 'POST /api/v1/namespaces/oracle/configmaps?dryRun=All  content-type application/yaml a: b: c'
      differences:
        - at: body.message
          official: … mapping values are not allowed in this context …
          wherry: '… line 1: bad indentation of a mapping entry …'
    - suite: invalid-objects
      cases:
        - 'Secret docker: data..dockerconfigjson = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'Secret dockercfg: data..dockercfg = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
      differences:
        - at: body.details.causes[]
          official: … 'Ç' …
          wherry: … 'ï' …
    - suite: invalid-updates
      cases:
        - 'Secret docker-standing: data..dockerconfigjson = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'Secret dockercfg-standing: data..dockercfg = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
      differences:
        - at: body.details.causes[]
          official: … 'Ç' …
          wherry: … 'ï' …

- reason: The two event APIs share their objects, and errors name the core group.
  entries:
    - suite: lifecycle
      cases:
        - Event new
      differences:
        - at: body.message
          official: events.events.k8s.io …
          wherry: events …
        - at: body.details.group
          official: events.k8s.io
          wherry: <absent>
        - at: body.message
          official: … events.events.k8s.io …
          wherry: … events …
        - at: body.message
          official: events.events.k8s.io "new" not found
          wherry: events "new" not found
    - suite: versions
      cases:
        - Event full in events.k8s.io/v1
      differences:
        - at: body.details.group
          official: events.k8s.io
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'Event new-standing: metadata.uid = "x"'
      differences:
        - at: body.message
          official: … events.events.k8s.io …
          wherry: … events …
        - at: body.details.group
          official: events.k8s.io
          wherry: <absent>

- reason: Upstream cuts the first byte off a path, and Wherry the first character.
  entries:
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.conversion.webhook.clientConfig.service.path = "é"'
        - 'ValidatingWebhookConfiguration oracle-full: webhooks.0.clientConfig.service.path = "é"'
      differences:
        - at: body.details.causes[]
          official: '… segment[0]: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')'
          wherry: … segment[0] may not be empty
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.conversion.webhook.clientConfig.service.path = "é"'
        - 'ValidatingWebhookConfiguration oracle-full-standing: webhooks.0.clientConfig.service.path = "é"'
      differences:
        - at: body.details.causes[]
          official: '… segment[0]: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')'
          wherry: … segment[0] may not be empty

- reason: A Job without labels gets those of its template. Wherry validates them there too; upstream adds them later.
  entries:
    - suite: invalid-objects
      cases:
        - 'Job least: metadata.name = "-dash"'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid metadata.labels: Invalid value: "-dash": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
    - suite: invalid-objects
      cases:
        - 'Job least: metadata.name = "../up"'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid metadata.labels: Invalid value: "../up": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
    - suite: invalid-objects
      cases:
        - 'Job least: metadata.name = "Bad Value!"'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid metadata.labels: Invalid value: "Bad Value!": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
    - suite: invalid-objects
      cases:
        - 'Job least: metadata.name = "a/b"'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid metadata.labels: Invalid value: "a/b": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
    - suite: invalid-objects
      cases:
        - 'Job least: metadata.name = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid metadata.labels: Invalid value: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx": must be no more than 63 bytes'
    - suite: invalid-objects
      cases:
        - 'Job least: metadata.name = "é"'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid metadata.labels: Invalid value: "é": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'

- reason: For a string in place of a schema, the two name another missing field.
  entries:
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.items = "text"'
      differences:
        - at: body.details.causes[]
          official: '… spec.versions[0].schema.openAPIV3Schema.properties[spec].properties[tags].items: Required value: must be specified'
          wherry: '… spec.versions[0].schema.openAPIV3Schema.properties[spec].properties[tags].items.type: Required value: must not be empty for specified array items'
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.items = "text"'
      differences:
        - at: body.details.causes[]
          official: '… spec.versions[0].schema.openAPIV3Schema.properties[spec].properties[tags].items: Required value: must be specified'
          wherry: '… spec.versions[0].schema.openAPIV3Schema.properties[spec].properties[tags].items.type: Required value: must not be empty for specified array items'

- reason: Go has named types for a few lists, which the OpenAPI documents lack.
  entries:
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.x-kubernetes-validations = {"a":1}'
        - 'SubjectAccessReview : spec.extra.scopes = {"a":1}'
      differences:
        - at: body.message
          official: … <type>
          wherry: … []<type>
    - suite: invalid-objects
      cases:
        - 'SubjectAccessReview : spec.extra = "text"'
      differences:
        - at: body.message
          official: … map[<type>]<type>
          wherry: … map[<type>][]<type>
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.x-kubernetes-validations = {"a":1}'
      differences:
        - at: body.message
          official: … <type>
          wherry: … []<type>

- reason: Go tells absent bytes (null) from empty ones.
  entries:
    - suite: invalid-objects
      cases:
        - 'CertificateSigningRequest oracle-full: spec = absent'
        - 'CertificateSigningRequest oracle-full: spec = null'
        - 'CertificateSigningRequest oracle-full: spec.request = absent'
        - 'CertificateSigningRequest oracle-full: spec.request = null'
      differences:
        - at: body.details.causes[]
          official: '… <structure>: …'
          wherry: '… "": …'

- reason: For an empty expression, the two CEL parsers name another column and other expected tokens. Wherry asks whether admin access is allowed only once all else is valid.
  entries:
    - suite: invalid-objects
      cases:
        - 'DeviceClass oracle-full: spec.selectors.0.cel.expression = ""'
        - 'DeviceClass oracle-full: spec.selectors.0.cel.expression = absent'
        - 'DeviceClass oracle-full: spec.selectors.0.cel.expression = null'
        - 'ResourceClaim full: spec.devices.requests.0.exactly.selectors.0.cel.expression = ""'
        - 'ResourceClaim full: spec.devices.requests.0.exactly.selectors.0.cel.expression = absent'
        - 'ResourceClaim full: spec.devices.requests.0.exactly.selectors.0.cel.expression = null'
      differences:
        - at: body.details.causes[]
          official: '… <input>:1:0: Syntax error: mismatched input ''<EOF>'' expecting {''['', ''{'', ''('', ''.'', ''-'', ''!'', ''true'', ''false'', ''null'', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}'
          wherry: |-
            … <input>:1:1: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}
             | 
             | ^
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.requests.1.exactly = {"adminAccess":true,"allocationMode":"All","capacity":{"requests":{"x":"1"}},…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.devices.requests[1].adminAccess: Forbidden: admin access to devices requires the `resource.kubernetes.io/admin-access: true` label on the containing namespace'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'DeviceClass oracle-full-standing: spec.selectors.0.cel.expression = ""'
        - 'DeviceClass oracle-full-standing: spec.selectors.0.cel.expression = absent'
        - 'DeviceClass oracle-full-standing: spec.selectors.0.cel.expression = null'
      differences:
        - at: body.details.causes[]
          official: '… <input>:1:0: Syntax error: mismatched input ''<EOF>'' expecting {''['', ''{'', ''('', ''.'', ''-'', ''!'', ''true'', ''false'', ''null'', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}'
          wherry: |-
            … <input>:1:1: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}
             | 
             | ^
