- reason: Wherry does not list each health check among its paths.
  entries:
    - suite: requests
      cases:
        - GET /
        - GET /index.html
      differences:
        - at: body.paths (items that the other lacks)
          official: '"/apis/", "/healthz/autoregister-completion", "/healthz/etcd", "/healthz/log", "/healthz/loopback-serving-certificate", … <sha256 34e9d0f3ae29>'
          wherry: ''

- reason: A TokenRequest is not stored, so Wherry gives it no managedFields.
  entries:
    - suite: stories
      cases:
        - tokens
      differences:
        - at: body.metadata.managedFields
          official: [{manager: unknown, operation: Update, apiVersion: authentication.k8s.io/v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:spec: {f:expirationSeconds: {}}}, subresource: token}]
          wherry: <absent>

- reason: Upstream stores this policy for an ExternalName Service and removes it from answers, but not from events. Wherry does not store it.
  entries:
    - suite: families
      cases:
        - headless without selector, PreferDualStack, then {"type":"ExternalName","externalName":"a.example"}
        - headless without selector, RequireDualStack, then {"type":"ExternalName","externalName":"a.example"}
        - headless without selector, SingleStack, then {"type":"ExternalName","externalName":"a.example"}
        - headless, PreferDualStack, then {"type":"ExternalName","externalName":"a.example"}
        - headless, SingleStack, then {"type":"ExternalName","externalName":"a.example"}
        - plain, PreferDualStack, then {"type":"ExternalName","externalName":"a.example"}
        - plain, SingleStack, then {"type":"ExternalName","externalName":"a.example"}
      differences:
        - at: events[0].spec.internalTrafficPolicy
          official: Cluster
          wherry: <absent>

- reason: Upstream adds this annotation when it converts to v1, so bookmarks have it and PartialObjectMetadata does not.
  entries:
    - suite: lifecycle
      cases:
        - DaemonSet full
      differences:
        - at: body.rows[].object.metadata.annotations
          official: <absent>
          wherry: {deprecated.daemonset.template.generation: '1'}
        - at: body.metadata.annotations
          official: <absent>
          wherry: {deprecated.daemonset.template.generation: '1'}
        - at: body.items[].metadata.annotations
          official: <absent>
          wherry: {deprecated.daemonset.template.generation: '1'}
        - at: body[].object.metadata.annotations.deprecated.daemonset.template.generation
          official: '0'
          wherry: <absent>

- reason: Upstream has a cell for the age of an address, but no column.
  entries:
    - suite: lifecycle
      cases:
        - IPAddress 10.96.99.99
      differences:
        - at: body.columnDefinitions[]
          official: <absent>
          wherry: {name: Age, type: string, format: '', description: <description>, priority: 0}

- reason: What autoscaling/v1 has no field for is JSON in annotations. Wherry's has another order and the names of the API, and is in a Table's metadata too.
  entries:
    - suite: versions
      cases:
        - HorizontalPodAutoscaler full in autoscaling/v1
      differences:
        - at: body.metadata.annotations.autoscaling.alpha.kubernetes.io/behavior
          official: '{"ScaleUp":{"StabilizationWindowSeconds":10,"SelectPolicy":"Max","Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":60}],"Tolerance":"100m"},"ScaleDown":{"StabilizationWindowSeconds":null,"SelectPolicy":"Disabled","Policies":[{"Type":"Percent","Value":100,"PeriodSeconds":15}],"Tolerance":null}}'
          wherry: '{"scaleUp":{"stabilizationWindowSeconds":10,"selectPolicy":"Max","tolerance":"100m","policies":[{"type":"Pods","value":4,"periodSeconds":60}]},"scaleDown":{"selectPolicy":"Disabled","policies":[{"type":"Percent","value":100,"periodSeconds":15}]}}'
        - at: body.metadata.annotations.autoscaling.alpha.kubernetes.io/metrics
          official: '[{"type":"ContainerResource","containerResource":{"name":"cpu","targetAverageValue":"500m","container":"c"}},{"type":"Po… <sha256 7cb876e7354b>'
          wherry: '[{"type":"ContainerResource","containerResource":{"name":"cpu","container":"c","targetAverageValue":"500m"}},{"type":"Po… <sha256 d9bb7664edc5>'
        - at: body.rows[].object.metadata.annotations
          official: <absent>
          wherry: '{"autoscaling.alpha.kubernetes.io/behavior":"{\"scaleUp\":{\"stabilizationWindowSeconds\":10,\"selectPolicy\":\"Max\",\"… <sha256 b9738606c6cf>'
        - at: body[][][][][][][][]
          official: '{"ScaleUp":{"StabilizationWindowSeconds":10,"SelectPolicy":"Max","Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":60}],"Tolerance":"100m"},"ScaleDown":{"StabilizationWindowSeconds":null,"SelectPolicy":"Disabled","Policies":[{"Type":"Percent","Value":100,"PeriodSeconds":15}],"Tolerance":null}}'
          wherry: '{"scaleUp":{"stabilizationWindowSeconds":10,"selectPolicy":"Max","tolerance":"100m","policies":[{"type":"Pods","value":4,"periodSeconds":60}]},"scaleDown":{"selectPolicy":"Disabled","policies":[{"type":"Percent","value":100,"periodSeconds":15}]}}'
        - at: body[][][][][][][][]
          official: '[{"type":"ContainerResource","containerResource":{"name":"cpu","targetAverageValue":"500m","container":"c"}},{"type":"Po… <sha256 7cb876e7354b>'
          wherry: '[{"type":"ContainerResource","containerResource":{"name":"cpu","container":"c","targetAverageValue":"500m"}},{"type":"Po… <sha256 d9bb7664edc5>'
        - at: body.items[].metadata.annotations.autoscaling.alpha.kubernetes.io/behavior
          official: '{"ScaleUp":{"StabilizationWindowSeconds":10,"SelectPolicy":"Max","Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":60}],"Tolerance":"100m"},"ScaleDown":{"StabilizationWindowSeconds":null,"SelectPolicy":"Disabled","Policies":[{"Type":"Percent","Value":100,"PeriodSeconds":15}],"Tolerance":null}}'
          wherry: '{"scaleUp":{"stabilizationWindowSeconds":10,"selectPolicy":"Max","tolerance":"100m","policies":[{"type":"Pods","value":4,"periodSeconds":60}]},"scaleDown":{"selectPolicy":"Disabled","policies":[{"type":"Percent","value":100,"periodSeconds":15}]}}'
        - at: body.items[].metadata.annotations.autoscaling.alpha.kubernetes.io/metrics
          official: '[{"type":"ContainerResource","containerResource":{"name":"cpu","targetAverageValue":"500m","container":"c"}},{"type":"Po… <sha256 7cb876e7354b>'
          wherry: '[{"type":"ContainerResource","containerResource":{"name":"cpu","container":"c","targetAverageValue":"500m"}},{"type":"Po… <sha256 d9bb7664edc5>'
        - at: events[0].metadata.annotations.autoscaling.alpha.kubernetes.io/behavior
          official: '{"ScaleUp":{"StabilizationWindowSeconds":10,"SelectPolicy":"Max","Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":60}],"Tolerance":"100m"},"ScaleDown":{"StabilizationWindowSeconds":null,"SelectPolicy":"Disabled","Policies":[{"Type":"Percent","Value":100,"PeriodSeconds":15}],"Tolerance":null}}'
          wherry: '{"scaleUp":{"stabilizationWindowSeconds":10,"selectPolicy":"Max","tolerance":"100m","policies":[{"type":"Pods","value":4,"periodSeconds":60}]},"scaleDown":{"selectPolicy":"Disabled","policies":[{"type":"Percent","value":100,"periodSeconds":15}]}}'
        - at: events[0].metadata.annotations.autoscaling.alpha.kubernetes.io/metrics
          official: '[{"type":"ContainerResource","containerResource":{"name":"cpu","targetAverageValue":"500m","container":"c"}},{"type":"Po… <sha256 7cb876e7354b>'
          wherry: '[{"type":"ContainerResource","containerResource":{"name":"cpu","container":"c","targetAverageValue":"500m"}},{"type":"Po… <sha256 d9bb7664edc5>'

- reason: Upstream forgets who owned the fields of an Event that the other API group writes.
  entries:
    - suite: versions
      cases:
        - Event full in events.k8s.io/v1
      differences:
        - at: body.metadata.managedFields[]
          official: <absent>
          wherry: {manager: first, operation: Update, apiVersion: v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:count: {}, f:firstTimestamp: {}, f:involvedObject: {}, f:lastTimestamp: {}, f:message: {}, f:reason: {}, f:source: {f:component: {}, f:host: {}}, f:type: {}}}
        - at: events[0].metadata.managedFields[]
          official: <absent>
          wherry: {manager: first, operation: Update, apiVersion: v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:count: {}, f:firstTimestamp: {}, f:involvedObject: {}, f:lastTimestamp: {}, f:message: {}, f:reason: {}, f:source: {f:component: {}, f:host: {}}, f:type: {}}}
    - suite: versions
      cases:
        - Event new in v1
      differences:
        - at: body.metadata.managedFields[]
          official: <absent>
          wherry: {manager: first, operation: Update, apiVersion: events.k8s.io/v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:action: {}, f:eventTime: {}, f:note: {}, f:reason: {}, f:regarding: {}, f:related: {}, f:reportingController: {}, f:reportingInstance: {}, f:series: {'.': {}, f:count: {}, f:lastObservedTime: {}}, f:type: {}}}
        - at: events[0].metadata.managedFields[]
          official: <absent>
          wherry: {manager: first, operation: Update, apiVersion: events.k8s.io/v1, time: <time>, fieldsType: FieldsV1, fieldsV1: {f:action: {}, f:eventTime: {}, f:note: {}, f:reason: {}, f:regarding: {}, f:related: {}, f:reportingController: {}, f:reportingInstance: {}, f:series: {'.': {}, f:count: {}, f:lastObservedTime: {}}, f:type: {}}}

- reason: In a dry run, upstream returns an invalid resourceVersion as it was sent.
  entries:
    - suite: invalid-objects
      cases:
        - 'APIService v1.far.example.com: metadata.resourceVersion = "x"'
        - 'Box full: metadata.resourceVersion = "x"'
        - 'Box least: metadata.resourceVersion = "x"'
        - 'CSIDriver oracle-full: metadata.resourceVersion = "x"'
        - 'CSINode oracle-full: metadata.resourceVersion = "x"'
        - 'CSIStorageCapacity full: metadata.resourceVersion = "x"'
        - 'CertificateSigningRequest oracle-full: metadata.resourceVersion = "x"'
        - 'ClusterRole oracle-full: metadata.resourceVersion = "x"'
        - 'ClusterRoleBinding oracle-full: metadata.resourceVersion = "x"'
        - 'ClusterTrustBundle oracle-full: metadata.resourceVersion = "x"'
        - 'ConfigMap full: metadata.resourceVersion = "x"'
        - 'ControllerRevision full: metadata.resourceVersion = "x"'
        - 'CronJob full: metadata.resourceVersion = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: metadata.resourceVersion = "x"'
        - 'DaemonSet full: metadata.resourceVersion = "x"'
        - 'Deployment full: metadata.resourceVersion = "x"'
        - 'Deployment recreate: metadata.resourceVersion = "x"'
        - 'DeviceClass oracle-full: metadata.resourceVersion = "x"'
        - 'DeviceTaintRule oracle-full: metadata.resourceVersion = "x"'
        - 'EndpointSlice full: metadata.resourceVersion = "x"'
        - 'Endpoints no-service: metadata.resourceVersion = "x"'
        - 'Event full: metadata.resourceVersion = "x"'
        - 'Event new: metadata.resourceVersion = "x"'
        - 'FlowSchema oracle-full: metadata.resourceVersion = "x"'
        - 'HorizontalPodAutoscaler full: metadata.resourceVersion = "x"'
        - 'HorizontalPodAutoscaler old: metadata.resourceVersion = "x"'
        - 'IPAddress 10.96.99.99: metadata.resourceVersion = "x"'
        - 'Ingress full: metadata.resourceVersion = "x"'
        - 'IngressClass oracle-full: metadata.resourceVersion = "x"'
        - 'Job full: metadata.resourceVersion = "x"'
        - 'Job least: metadata.resourceVersion = "x"'
        - 'Lease full: metadata.resourceVersion = "x"'
        - 'LeaseCandidate oracle-full: metadata.resourceVersion = "x"'
        - 'LimitRange full: metadata.resourceVersion = "x"'
        - 'MutatingAdmissionPolicy oracle-full: metadata.resourceVersion = "x"'
        - 'MutatingAdmissionPolicyBinding oracle-full: metadata.resourceVersion = "x"'
        - 'MutatingWebhookConfiguration oracle-full: metadata.resourceVersion = "x"'
        - 'NetworkPolicy full: metadata.resourceVersion = "x"'
        - 'Node oracle-full: metadata.resourceVersion = "x"'
        - 'PersistentVolume *: metadata.resourceVersion = "x"'
        - 'PersistentVolumeClaim full: metadata.resourceVersion = "x"'
        - 'Pod *: metadata.resourceVersion = "x"'
        - 'PodDisruptionBudget full: metadata.resourceVersion = "x"'
        - 'PodTemplate full: metadata.resourceVersion = "x"'
        - 'PriorityClass oracle-full: metadata.resourceVersion = "x"'
        - 'PriorityLevelConfiguration oracle-full: metadata.resourceVersion = "x"'
        - 'ReplicaSet full: metadata.resourceVersion = "x"'
        - 'ReplicationController full: metadata.resourceVersion = "x"'
        - 'ResourceClaim full: metadata.resourceVersion = "x"'
        - 'ResourceClaimTemplate full: metadata.resourceVersion = "x"'
        - 'ResourceQuota full: metadata.resourceVersion = "x"'
        - 'ResourceSlice oracle-full: metadata.resourceVersion = "x"'
        - 'Role full: metadata.resourceVersion = "x"'
        - 'RoleBinding full: metadata.resourceVersion = "x"'
        - 'RuntimeClass oracle-full: metadata.resourceVersion = "x"'
        - 'Secret *: metadata.resourceVersion = "x"'
        - 'Service *: metadata.resourceVersion = "x"'
        - 'ServiceAccount full: metadata.resourceVersion = "x"'
        - 'ServiceCIDR oracle-full: metadata.resourceVersion = "x"'
        - 'StatefulSet full: metadata.resourceVersion = "x"'
        - 'StatefulSet on-delete: metadata.resourceVersion = "x"'
        - 'StorageClass oracle-full: metadata.resourceVersion = "x"'
        - 'ValidatingAdmissionPolicy oracle-full: metadata.resourceVersion = "x"'
        - 'ValidatingAdmissionPolicyBinding oracle-full: metadata.resourceVersion = "x"'
        - 'ValidatingWebhookConfiguration oracle-full: metadata.resourceVersion = "x"'
        - 'VolumeAttachment oracle-full: metadata.resourceVersion = "x"'
        - 'VolumeAttributesClass oracle-full: metadata.resourceVersion = "x"'
      differences:
        - at: body.metadata.resourceVersion
          official: x
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'Namespace oracle-full: metadata.resourceVersion = "x"'
      differences:
        - at: body.metadata.resourceVersion
          official: x
          wherry: <absent>

- reason: Upstream makes an annotation of a status that it then drops.
  entries:
    - suite: invalid-objects
      cases:
        - 'HorizontalPodAutoscaler old: status = {"currentCPUUtilizationPercentage":1,"currentReplicas":1,"desiredReplicas":1,…'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:metadata
          official: {f:annotations: {'.': {}, f:autoscaling.alpha.kubernetes.io/current-metrics: {}}}
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'HorizontalPodAutoscaler old-standing: status = {"currentCPUUtilizationPercentage":1,"currentReplicas":1,"desiredReplicas":1,…'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:metadata
          official: {f:annotations: {'.': {}, f:autoscaling.alpha.kubernetes.io/current-metrics: {}}}
          wherry: <absent>

- reason: Wherry drops the status that a client sends with a review.
  entries:
    - suite: invalid-objects
      cases:
        - 'TokenReview : status = {"audiences":["x"],"authenticated":true,"error":"x","user":{"extra":{"x":[]},…'
      differences:
        - at: body.status.user.username
          official: x
          wherry: <absent>
        - at: body.status.user.uid
          official: x
          wherry: <absent>
        - at: body.status.user.groups
          official: [x]
          wherry: <absent>
        - at: body.status.user.extra
          official: {x: []}
          wherry: <absent>
        - at: body.status.audiences
          official: [x]
          wherry: <absent>

- reason: Wherry does not add this finalizer, because it has no controller that would remove it.
  entries:
    - suite: invalid-objects
      cases:
        - 'VolumeAttributesClass oracle-full: metadata.finalizers = []'
        - 'VolumeAttributesClass oracle-full: metadata.finalizers = absent'
        - 'VolumeAttributesClass oracle-full: metadata.finalizers = null'
        - 'VolumeAttributesClass oracle-full: metadata.finalizers.0 = absent'
      differences:
        - at: body.metadata.finalizers
          official: [kubernetes.io/vac-protection]
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'VolumeAttributesClass oracle-full: metadata.finalizers.0 = "a/b"'
      differences:
        - at: body.metadata.finalizers[]
          official: kubernetes.io/vac-protection
          wherry: <absent>

- reason: selfLink is not stored. Upstream returns the sent one in a dry run.
  entries:
    - suite: invalid-updates
      cases:
        - 'APIService v1.far.example.com: metadata.selfLink = "x"'
        - 'Box full-standing: metadata.selfLink = "x"'
        - 'Box least-standing: metadata.selfLink = "x"'
        - 'CSIDriver oracle-full-standing: metadata.selfLink = "x"'
        - 'CSINode oracle-full-standing: metadata.selfLink = "x"'
        - 'CSIStorageCapacity full-standing: metadata.selfLink = "x"'
        - 'CertificateSigningRequest oracle-full-standing: metadata.selfLink = "x"'
        - 'ClusterRole oracle-full-standing: metadata.selfLink = "x"'
        - 'ClusterRoleBinding oracle-full-standing: metadata.selfLink = "x"'
        - 'ClusterTrustBundle oracle-full-standing: metadata.selfLink = "x"'
        - 'ConfigMap full-standing: metadata.selfLink = "x"'
        - 'ControllerRevision full-standing: metadata.selfLink = "x"'
        - 'CronJob full-standing: metadata.selfLink = "x"'
        - 'CustomResourceDefinition crates.oracle.example.com: metadata.selfLink = "x"'
        - 'DaemonSet full-standing: metadata.selfLink = "x"'
        - 'Deployment full-standing: metadata.selfLink = "x"'
        - 'Deployment recreate-standing: metadata.selfLink = "x"'
        - 'DeviceClass oracle-full-standing: metadata.selfLink = "x"'
        - 'DeviceTaintRule oracle-full-standing: metadata.selfLink = "x"'
        - 'EndpointSlice full-standing: metadata.selfLink = "x"'
        - 'Endpoints no-service-standing: metadata.selfLink = "x"'
        - 'Event full-standing: metadata.selfLink = "x"'
        - 'Event new-standing: metadata.selfLink = "x"'
        - 'FlowSchema oracle-full-standing: metadata.selfLink = "x"'
        - 'HorizontalPodAutoscaler full-standing: metadata.selfLink = "x"'
        - 'HorizontalPodAutoscaler old-standing: metadata.selfLink = "x"'
        - 'IPAddress 10.96.99.99: metadata.selfLink = "x"'
        - 'Ingress full-standing: metadata.selfLink = "x"'
        - 'IngressClass oracle-full-standing: metadata.selfLink = "x"'
        - 'Lease full-standing: metadata.selfLink = "x"'
        - 'LeaseCandidate oracle-full-standing: metadata.selfLink = "x"'
        - 'LimitRange full-standing: metadata.selfLink = "x"'
        - 'MutatingAdmissionPolicy oracle-full-standing: metadata.selfLink = "x"'
        - 'MutatingAdmissionPolicyBinding oracle-full-standing: metadata.selfLink = "x"'
        - 'MutatingWebhookConfiguration oracle-full-standing: metadata.selfLink = "x"'
        - 'Namespace oracle-full-standing: metadata.selfLink = "x"'
        - 'NetworkPolicy full-standing: metadata.selfLink = "x"'
        - 'Node oracle-full-standing: metadata.selfLink = "x"'
        - 'PersistentVolume *: metadata.selfLink = "x"'
        - 'PersistentVolumeClaim full-standing: metadata.selfLink = "x"'
        - 'PodDisruptionBudget full-standing: metadata.selfLink = "x"'
        - 'PodTemplate full-standing: metadata.selfLink = "x"'
        - 'PriorityClass oracle-full-standing: metadata.selfLink = "x"'
        - 'PriorityLevelConfiguration oracle-full-standing: metadata.selfLink = "x"'
        - 'ReplicaSet full-standing: metadata.selfLink = "x"'
        - 'ReplicationController full-standing: metadata.selfLink = "x"'
        - 'ResourceClaim full-standing: metadata.selfLink = "x"'
        - 'ResourceClaimTemplate full-standing: metadata.selfLink = "x"'
        - 'ResourceQuota full-standing: metadata.selfLink = "x"'
        - 'ResourceSlice oracle-full-standing: metadata.selfLink = "x"'
        - 'Role full-standing: metadata.selfLink = "x"'
        - 'RoleBinding full-standing: metadata.selfLink = "x"'
        - 'RuntimeClass oracle-full-standing: metadata.selfLink = "x"'
        - 'Secret *: metadata.selfLink = "x"'
        - 'Service *: metadata.selfLink = "x"'
        - 'ServiceAccount full-standing: metadata.selfLink = "x"'
        - 'ServiceCIDR oracle-full-standing: metadata.selfLink = "x"'
        - 'StatefulSet full-standing: metadata.selfLink = "x"'
        - 'StatefulSet on-delete-standing: metadata.selfLink = "x"'
        - 'StorageClass oracle-full-standing: metadata.selfLink = "x"'
        - 'ValidatingAdmissionPolicy oracle-full-standing: metadata.selfLink = "x"'
        - 'ValidatingAdmissionPolicyBinding oracle-full-standing: metadata.selfLink = "x"'
        - 'ValidatingWebhookConfiguration oracle-full-standing: metadata.selfLink = "x"'
        - 'VolumeAttachment oracle-full-standing: metadata.selfLink = "x"'
        - 'VolumeAttributesClass oracle-full-standing: metadata.selfLink = "x"'
      differences:
        - at: body.metadata.selfLink
          official: x
          wherry: <absent>
