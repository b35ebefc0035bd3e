- reason: Wherry serves its version whatever the Accept header is.
  entries:
    - suite: requests
      cases:
        - GET /version  accept text/html
      steps: [1]
      differences:
        - at: status
          official: 406
          wherry: 200

- reason: Wherry answers a bad request with 4xx, where upstream answers 500.
  entries:
    - suite: requests
      cases:
        - GET /api/v1/namespaces/oracle/configmaps?watch=true&resourceVersion=x&timeoutSeconds=1
      steps: [1]
      differences:
        - at: status
          official: 500
          wherry: 400
    - suite: invalid-updates
      cases:
        - 'APIService v1.far.example.com: metadata.resourceVersion = "x"'
        - 'Box full-standing: metadata.resourceVersion = "x"'
        - 'Box least-standing: metadata.resourceVersion = "x"'
        - 'CSIDriver oracle-full-standing: metadata.resourceVersion = "x"'
        - 'CSINode oracle-full-standing: metadata.resourceVersion = "x"'
        - 'CSIStorageCapacity full-standing: metadata.resourceVersion = "x"'
        - 'ClusterTrustBundle oracle-full-standing: metadata.resourceVersion = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: metadata.resourceVersion = "x"'
        - 'Lease full-standing: metadata.resourceVersion = "x"'
        - 'LeaseCandidate oracle-full-standing: metadata.resourceVersion = "x"'
        - 'MutatingAdmissionPolicy oracle-full-standing: metadata.resourceVersion = "x"'
        - 'MutatingAdmissionPolicyBinding oracle-full-standing: metadata.resourceVersion = "x"'
        - 'MutatingWebhookConfiguration oracle-full-standing: metadata.resourceVersion = "x"'
        - 'PodDisruptionBudget full-standing: metadata.resourceVersion = "x"'
        - 'RuntimeClass oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ValidatingAdmissionPolicy oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ValidatingAdmissionPolicyBinding oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ValidatingWebhookConfiguration oracle-full-standing: metadata.resourceVersion = "x"'
        - 'VolumeAttachment oracle-full-standing: metadata.resourceVersion = "x"'
      steps: [2]
      differences:
        - at: status
          official: 500
          wherry: 409
    - suite: invalid-updates
      cases:
        - 'CertificateSigningRequest oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ClusterRole oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ClusterRoleBinding oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ConfigMap full-standing: metadata.resourceVersion = "x"'
        - 'ControllerRevision full-standing: metadata.resourceVersion = "x"'
        - 'CronJob full-standing: metadata.resourceVersion = "x"'
        - 'DaemonSet full-standing: metadata.resourceVersion = "x"'
        - 'Deployment full-standing: metadata.resourceVersion = "x"'
        - 'Deployment recreate-standing: metadata.resourceVersion = "x"'
        - 'DeviceClass oracle-full-standing: metadata.resourceVersion = "x"'
        - 'DeviceTaintRule oracle-full-standing: metadata.resourceVersion = "x"'
        - 'EndpointSlice full-standing: metadata.resourceVersion = "x"'
        - 'Endpoints no-service-standing: metadata.resourceVersion = "x"'
        - 'Event full-standing: metadata.resourceVersion = "x"'
        - 'Event new-standing: metadata.resourceVersion = "x"'
        - 'FlowSchema oracle-full-standing: metadata.resourceVersion = "x"'
        - 'HorizontalPodAutoscaler full-standing: metadata.resourceVersion = "x"'
        - 'HorizontalPodAutoscaler old-standing: metadata.resourceVersion = "x"'
        - 'IPAddress 10.96.99.99: metadata.resourceVersion = "x"'
        - 'Ingress full-standing: metadata.resourceVersion = "x"'
        - 'IngressClass oracle-full-standing: metadata.resourceVersion = "x"'
        - 'Job full-standing: metadata.resourceVersion = "x"'
        - 'Job least-standing: metadata.resourceVersion = "x"'
        - 'LimitRange full-standing: metadata.resourceVersion = "x"'
        - 'Namespace oracle-full-standing: metadata.resourceVersion = "x"'
        - 'NetworkPolicy full-standing: metadata.resourceVersion = "x"'
        - 'Node oracle-full-standing: metadata.resourceVersion = "x"'
        - 'PersistentVolume *: metadata.resourceVersion = "x"'
        - 'PersistentVolumeClaim full-standing: metadata.resourceVersion = "x"'
        - 'Pod full-standing: metadata.resourceVersion = "x"'
        - 'Pod resources-standing: metadata.resourceVersion = "x"'
        - 'PodTemplate full-standing: metadata.resourceVersion = "x"'
        - 'PriorityClass oracle-full-standing: metadata.resourceVersion = "x"'
        - 'PriorityLevelConfiguration oracle-full-standing: metadata.resourceVersion = "x"'
        - 'ReplicaSet full-standing: metadata.resourceVersion = "x"'
        - 'ReplicationController full-standing: metadata.resourceVersion = "x"'
        - 'ResourceClaim full-standing: metadata.resourceVersion = "x"'
        - 'ResourceClaimTemplate full-standing: metadata.resourceVersion = "x"'
        - 'ResourceQuota full-standing: metadata.resourceVersion = "x"'
        - 'ResourceSlice oracle-full-standing: metadata.resourceVersion = "x"'
        - 'Role full-standing: metadata.resourceVersion = "x"'
        - 'RoleBinding full-standing: metadata.resourceVersion = "x"'
        - 'Secret *: metadata.resourceVersion = "x"'
        - 'Service *: metadata.resourceVersion = "x"'
        - 'ServiceAccount full-standing: metadata.resourceVersion = "x"'
        - 'ServiceCIDR oracle-full-standing: metadata.resourceVersion = "x"'
        - 'StatefulSet full-standing: metadata.resourceVersion = "x"'
        - 'StatefulSet on-delete-standing: metadata.resourceVersion = "x"'
        - 'StorageClass oracle-full-standing: metadata.resourceVersion = "x"'
        - 'VolumeAttributesClass oracle-full-standing: metadata.resourceVersion = "x"'
      steps: [1]
      differences:
        - at: status
          official: 500
          wherry: 409
    - suite: invalid-updates
      cases:
        - 'Service full-standing: spec.ports = [{"name":"http","port":80,"targetPort":"web","protocol":"TCP","nodePort":3008…'
        - 'Service node-port-standing: spec.ports = [{"port":80,"nodePort":30082},{"port":80,"nodePort":30082}]'
      steps: [1]
      differences:
        - at: status
          official: 500
          wherry: 422

- reason: The handler of the official server panics and closes the connection, which is status 0 here.
  entries:
    - suite: families
      cases:
        - plain, PreferDualStack, then {"clusterIP":"None","clusterIPs":["None"]}
        - plain, PreferDualStack, then {"clusterIP":"None"}
      steps: [2]
      differences:
        - at: status
          official: 0
          wherry: 422
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'Job full: spec.completions = absent'
        - 'Job full: spec.completions = null'
      steps: [1]
      differences:
        - at: status
          official: 0
          wherry: 422
    - suite: invalid-objects
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.$schema = "x"'
      steps: [1]
      differences:
        - at: status
          official: 0
          wherry: 201
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.$ref = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.additionalItems = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.allOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.anyOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.definitions = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.dependencies = {"x":{}}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.id = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.not = {"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"all…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.oneOf = [{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{},"al…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.patternProperties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.properties = {"x":{"$ref":"x","$schema":"x","additionalItems":{},"additionalProperties":{}…'
      steps: [2]
      differences:
        - at: status
          official: 0
          wherry: 422
    - suite: invalid-updates
      cases:
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.color.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.size.$schema = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.tags.$schema = "x"'
      steps: [2]
      differences:
        - at: status
          official: 0
          wherry: 200
    - suite: invalid-updates
      cases:
        - 'Job full-standing: spec.completions = absent'
        - 'Job full-standing: spec.completions = null'
      steps: [1]
      differences:
        - at: status
          official: 0
          wherry: 422

- reason: Upstream writes a few objects again although an update changed nothing. The next update then has a conflict, and is not stored.
  entries:
    - suite: lifecycle
      cases:
        - Job least
        - PersistentVolumeClaim full
      steps: [18]
      differences:
        - at: events
          official: [MODIFIED]
          wherry: []
    - suite: lifecycle
      cases:
        - Job least
        - PersistentVolumeClaim full
      steps: [19]
      differences:
        - at: status
          official: 409
          wherry: 200
        - at: events
          official: []
          wherry: [MODIFIED]
    - suite: lifecycle
      cases:
        - PersistentVolumeClaim full
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:metadata.f:labels..
          official: {}
          wherry: <absent>

- reason: Upstream does not check the range of node ports in a dry run.
  entries:
    - suite: invalid-objects
      cases:
        - 'Service full: spec.healthCheckNodePort = 1'
        - 'Service full: spec.ports.0.nodePort = -1'
        - 'Service full: spec.ports.0.nodePort = 1'
        - 'Service full: spec.ports.0.nodePort = 65536'
        - 'Service full: spec.ports.1.nodePort = 1'
        - 'Service node-port: spec.ports.0.nodePort = -1'
        - 'Service node-port: spec.ports.0.nodePort = 1'
        - 'Service node-port: spec.ports.0.nodePort = 65536'
      steps: [1]
      differences:
        - at: status
          official: 201
          wherry: 422
    - suite: invalid-updates
      cases:
        - 'Service full-standing: spec.ports.0.nodePort = -1'
        - 'Service full-standing: spec.ports.0.nodePort = 1'
        - 'Service full-standing: spec.ports.0.nodePort = 65536'
        - 'Service full-standing: spec.ports.1.nodePort = 1'
        - 'Service node-port-standing: spec.ports.0.nodePort = -1'
        - 'Service node-port-standing: spec.ports.0.nodePort = 1'
        - 'Service node-port-standing: spec.ports.0.nodePort = 65536'
      steps: [1]
      differences:
        - at: status
          official: 200
          wherry: 422
