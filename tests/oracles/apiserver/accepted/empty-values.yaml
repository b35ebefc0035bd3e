- reason: Upstream writes null for a time that is not set, and gives it a field manager.
  entries:
    - suite: stories
      cases:
        - pod
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastProbeTime
          official: {}
          wherry: <absent>
        - at: body.metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastTransitionTime
          official: {}
          wherry: <absent>
        - at: events[0].metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastProbeTime
          official: {}
          wherry: <absent>
        - at: events[0].metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastTransitionTime
          official: {}
          wherry: <absent>
        - at: events[1].metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastProbeTime
          official: {}
          wherry: <absent>
        - at: events[1].metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastTransitionTime
          official: {}
          wherry: <absent>
    - suite: subresources
      cases:
        - /api/v1/namespaces status
        - /api/v1/namespaces/oracle/pods status
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastTransitionTime
          official: {}
          wherry: <absent>
    - suite: subresources
      cases:
        - /api/v1/namespaces/oracle/pods status
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Ready"}.f:lastProbeTime
          official: {}
          wherry: <absent>
    - suite: subresources
      cases:
        - /apis/apps/v1/namespaces/oracle/deployments status
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Available"}.f:lastTransitionTime
          official: {}
          wherry: <absent>
        - at: body.metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Available"}.f:lastUpdateTime
          official: {}
          wherry: <absent>
        - at: events[0].metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Available"}.f:lastTransitionTime
          official: {}
          wherry: <absent>
        - at: events[0].metadata.managedFields[].fieldsV1.f:status.f:conditions.k:{"type":"Available"}.f:lastUpdateTime
          official: {}
          wherry: <absent>

- reason: Wherry treats an empty list or map as absent, so it is not validated, is no change, and has no field manager.
  entries:
    - suite: invalid-objects
      cases:
        - '*.dependencies = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.allOf = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.anyOf = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.definitions = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.enum = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.oneOf = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.patternProperties = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.x-kubernetes-list-map-keys = []'
        - 'HorizontalPodAutoscaler full: spec.behavior.scaleDown.policies = []'
        - 'HorizontalPodAutoscaler full: spec.behavior.scaleUp.policies = []'
        - 'HorizontalPodAutoscaler full: spec.behavior.scaleUp.policies.0 = absent'
        - 'Pod resources: spec.resources.claims = []'
        - 'Pod volumes: spec.volumes.25.ephemeral.volumeClaimTemplate.metadata.finalizers = []'
        - 'Pod volumes: spec.volumes.25.ephemeral.volumeClaimTemplate.metadata.managedFields = []'
        - 'Pod volumes: spec.volumes.25.ephemeral.volumeClaimTemplate.metadata.ownerReferences = []'
        - 'Pod windows: spec.securityContext.supplementalGroups = []'
        - 'ResourceClaimTemplate full: spec.metadata.finalizers = []'
        - 'ResourceClaimTemplate full: spec.metadata.managedFields = []'
        - 'ResourceClaimTemplate full: spec.metadata.ownerReferences = []'
      steps: [1]
      differences:
        - at: status
          official: 422
          wherry: 201
    - suite: invalid-objects
      cases:
        - '*: spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - '*: spec.overhead = {}'
      steps: [1]
      differences:
        - at: status
          official: 403
          wherry: 201
    - suite: invalid-objects
      cases:
        - '*: spec.template.spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.template.spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'CSINode oracle-full: spec.drivers = []'
        - 'CSINode oracle-full: spec.drivers.0 = absent'
      differences:
        - at: body.metadata.managedFields
          official: [{manager: unknown, operation: Update, apiVersion: storage.k8s.io/v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:spec: {f:drivers: {}}}}]
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'ClusterRole oracle-full: rules = []'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:rules
          official: {}
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'CronJob full: spec.jobTemplate.spec.template.spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.jobTemplate.spec.template.spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'EndpointSlice full: endpoints = []'
        - 'EndpointSlice full: endpoints.0 = absent'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:endpoints
          official: {}
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'EndpointSlice full: ports = []'
        - 'EndpointSlice full: ports.0 = absent'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:ports
          official: {}
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'Event full: series = {}'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:series..
          official: {}
          wherry: <absent>
        - at: body.metadata.managedFields[].fieldsV1.f:series.f:lastObservedTime
          official: {}
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'LimitRange full: spec.limits = []'
      differences:
        - at: body.metadata.managedFields
          official: [{manager: unknown, operation: Update, apiVersion: v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:spec: {f:limits: {}}}}]
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'Pod volumes: spec.volumes.22.ephemeral = {"volumeClaimTemplate":{"metadata":{"annotations":{},"creationTimestamp":"202…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.volumes[22].ephemeral.volumeClaimTemplate.metadata.ownerReferences: Forbidden: cannot be set'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.volumes[22].ephemeral.volumeClaimTemplate.metadata.finalizers: Forbidden: cannot be set'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.volumes[22].ephemeral.volumeClaimTemplate.metadata.managedFields: Forbidden: cannot be set'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'PodTemplate full: template.spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden template.spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'ResourceClaimTemplate full: spec.spec.devices.requests = []'
        - 'ResourceClaimTemplate full: spec.spec.devices.requests.0 = absent'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:spec.f:spec
          official: {f:devices: {f:requests: {}}}
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices = []'
        - 'ResourceSlice oracle-full: spec.devices.0 = absent'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:spec.f:devices
          official: {}
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'Role full: rules = []'
        - 'Role full: rules.0 = absent'
      differences:
        - at: body.metadata.managedFields
          official: [{manager: unknown, operation: Update, apiVersion: rbac.authorization.k8s.io/v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:rules: {}}}]
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - '*.dependencies = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.allOf = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.anyOf = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.definitions = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.enum = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.oneOf = []'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.patternProperties = {}'
        - 'CustomResourceDefinition crates.oracle.example.com: spec.versions.0.schema.openAPIV3Schema.x-kubernetes-list-map-keys = []'
      steps: [2]
      differences:
        - at: status
          official: 422
          wherry: 200
    - suite: invalid-updates
      cases:
        - '*: spec.template.spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.template.spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'CronJob full-standing: spec.jobTemplate.spec.template.spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.jobTemplate.spec.template.spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'Event full-standing: series = {}'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:series..
          official: {}
          wherry: <absent>
        - at: body.metadata.managedFields[].fieldsV1.f:series.f:lastObservedTime
          official: {}
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'HorizontalPodAutoscaler full-standing: spec.behavior.scaleDown.policies = []'
        - 'HorizontalPodAutoscaler full-standing: spec.behavior.scaleUp.policies = []'
        - 'HorizontalPodAutoscaler full-standing: spec.behavior.scaleUp.policies.0 = absent'
        - 'ResourceClaimTemplate full-standing: spec.metadata.finalizers = []'
        - 'ResourceClaimTemplate full-standing: spec.metadata.managedFields = []'
        - 'ResourceClaimTemplate full-standing: spec.metadata.ownerReferences = []'
      steps: [1]
      differences:
        - at: status
          official: 422
          wherry: 200
    - suite: invalid-updates
      cases:
        - 'MutatingWebhookConfiguration oracle-full-standing: webhooks.0.matchConditions = []'
        - 'NetworkPolicy full-standing: spec.egress.0.to.0.podSelector.matchExpressions = []'
        - 'NetworkPolicy full-standing: spec.egress.0.to.0.podSelector.matchLabels = {}'
        - 'NetworkPolicy full-standing: spec.ingress.0.from.1.namespaceSelector.matchExpressions = []'
        - 'NetworkPolicy full-standing: spec.ingress.0.from.1.podSelector.matchExpressions.0.values = []'
        - 'NetworkPolicy full-standing: spec.ingress.0.from.1.podSelector.matchLabels = {}'
        - 'NetworkPolicy full-standing: spec.podSelector.matchExpressions = []'
        - 'ValidatingWebhookConfiguration oracle-full-standing: webhooks.0.namespaceSelector.matchExpressions = []'
        - 'ValidatingWebhookConfiguration oracle-full-standing: webhooks.0.objectSelector.matchExpressions.0.values = []'
        - 'ValidatingWebhookConfiguration oracle-full-standing: webhooks.0.objectSelector.matchLabels = {}'
        - 'ValidatingWebhookConfiguration oracle-full-standing: webhooks.1.matchConditions = []'
      differences:
        - at: body.metadata.generation
          official: 2
          wherry: 1
    - suite: invalid-updates
      cases:
        - 'Pod full-standing: spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
        - 'Pod resources-standing: spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'Pod resources-standing: spec.resources.claims = []'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden spec.resources.claims: Forbidden: claims may not be set for Resources at pod-level'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'PodTemplate full-standing: template.spec.ephemeralContainers = [{"args":["x"],"command":["x"],"env":[{}],"envFrom":[{}],"image":"x","imagePu…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueForbidden template.spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral Container'
          wherry: <absent>

- reason: Upstream writes null for this reference when it is not set, and gives it a field manager.
  entries:
    - suite: invalid-objects
      cases:
        - 'Pod volumes: spec.volumes.18.scaleIO.secretRef = absent'
        - 'Pod volumes: spec.volumes.18.scaleIO.secretRef = null'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:spec.f:volumes.k:{"name":"scaleio"}.f:scaleIO.f:secretRef
          official: {}
          wherry: <absent>
