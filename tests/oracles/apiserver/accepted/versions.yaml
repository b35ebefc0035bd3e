- reason: A few kinds are stored in another version than in 1.34.
  entries:
    - suite: requests
      cases:
        - GET /apis/admissionregistration.k8s.io/v1alpha1
        - GET /apis/admissionregistration.k8s.io/v1beta1
      differences:
        - at: body.resources[].storageVersionHash
          official: lP2+lF8aHIY=
          wherry: LYmCf+UMVdg=
        - at: body.resources[].storageVersionHash
          official: Q2Qe566oRi8=
          wherry: 90V5FRZZ3Zg=
    - suite: requests
      cases:
        - GET /apis/apiextensions.k8s.io/v1
      differences:
        - at: body.resources[].storageVersionHash
          official: jfWCUB31mvA=
          wherry: M5uH+AlWATY=
    - suite: requests
      cases:
        - GET /apis/resource.k8s.io/v1
        - GET /apis/resource.k8s.io/v1beta1
        - GET /apis/resource.k8s.io/v1beta2
      differences:
        - at: body.resources[].storageVersionHash
          official: weQRMT6DeYM=
          wherry: Yk2PTc1Ybxk=
        - at: body.resources[].storageVersionHash
          official: EJAWH5WrAYg=
          wherry: wgAZaHcZxUg=
        - at: body.resources[].storageVersionHash
          official: 24m0okHrUtk=
          wherry: TuzjC49aUfM=
        - at: body.resources[].storageVersionHash
          official: z6Bc9vgk6yE=
          wherry: KsC072WgaEY=
    - suite: requests
      cases:
        - GET /apis/storage.k8s.io/v1
        - GET /apis/storage.k8s.io/v1alpha1
        - GET /apis/storage.k8s.io/v1beta1
      differences:
        - at: body.resources[].storageVersionHash
          official: Bl3MtjZ/n/s=
          wherry: tIjydgKBC5w=

- reason: Each server reports its own version and build.
  entries:
    - suite: requests
      cases:
        - GET /version
        - GET /version  impersonate-user alice
        - GET /version anonymous
        - GET /version/
      differences:
        - at: body.minor
          official: '34'
          wherry: '35'
        - at: body.emulationMinor
          official: '34'
          wherry: '35'
        - at: body.minCompatibilityMinor
          official: '33'
          wherry: '34'
        - at: body.gitVersion
          official: v1.34.3
          wherry: v1.35.0
        - at: body.gitCommit
          official: df11db1c0f08fab3c0baee1e5ce6efbf816af7f1
          wherry: ''
        - at: body.gitTreeState
          official: archive
          wherry: clean
        - at: body.compiler
          official: gc
          wherry: v8

- reason: In 1.34 the writer of a claim's status comes to own metadata that is not stored, which changes the managedFields.
  entries:
    - suite: subresource-patches
      cases:
        - resource.k8s.io/v1 ResourceClaim status by apply
        - resource.k8s.io/v1 ResourceClaim status by json
        - resource.k8s.io/v1 ResourceClaim status by merge
        - resource.k8s.io/v1 ResourceClaim status by strategic
        - resource.k8s.io/v1beta1 ResourceClaim status by apply
        - resource.k8s.io/v1beta1 ResourceClaim status by json
        - resource.k8s.io/v1beta1 ResourceClaim status by merge
        - resource.k8s.io/v1beta1 ResourceClaim status by strategic
        - resource.k8s.io/v1beta2 ResourceClaim status by apply
        - resource.k8s.io/v1beta2 ResourceClaim status by json
        - resource.k8s.io/v1beta2 ResourceClaim status by merge
        - resource.k8s.io/v1beta2 ResourceClaim status by strategic
      steps: [12, 16, 18]
      differences:
        - at: events
          official: [MODIFIED]
          wherry: []
    - suite: subresource-patches
      cases:
        - resource.k8s.io/v1 ResourceClaim status by put
        - resource.k8s.io/v1beta1 ResourceClaim status by put
        - resource.k8s.io/v1beta2 ResourceClaim status by put
      steps: [16, 18]
      differences:
        - at: events
          official: [MODIFIED]
          wherry: []

- reason: Since v1.35 a ServiceAccount has no column for its Secrets.
  entries:
    - suite: lifecycle
      cases:
        - ServiceAccount full
      differences:
        - at: body.columnDefinitions[]
          official: {name: Secrets, type: string, format: '', description: <description>, priority: 0}
          wherry: <absent>
        - at: body.rows[].cells[]
          official: 1
          wherry: <absent>

- reason: The warning for a CSIDriver with tokenRequests is new in v1.35.
  entries:
    - suite: lifecycle
      cases:
        - CSIDriver oracle-full
      differences:
        - at: header.warning
          official: <absent>
          wherry: 299 - "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes"
    - suite: invalid-objects
      cases:
        - CSIDriver oracle-full
        - 'CSIDriver oracle-full: metadata.annotations = {"x":"x"}'
        - 'CSIDriver oracle-full: metadata.annotations = {}'
        - 'CSIDriver oracle-full: metadata.creationTimestamp = "2026-01-01T00:00:00Z"'
        - 'CSIDriver oracle-full: metadata.deletionGracePeriodSeconds = 1'
        - 'CSIDriver oracle-full: metadata.deletionTimestamp = "2026-01-01T00:00:00Z"'
        - 'CSIDriver oracle-full: metadata.finalizers = []'
        - 'CSIDriver oracle-full: metadata.generateName = "x"'
        - 'CSIDriver oracle-full: metadata.generation = 1'
        - 'CSIDriver oracle-full: metadata.labels = {"x":"x"}'
        - 'CSIDriver oracle-full: metadata.labels = {}'
        - 'CSIDriver oracle-full: metadata.managedFields = []'
        - 'CSIDriver oracle-full: metadata.managedFields = [{"apiVersion":"x","fieldsType":"x","fieldsV1":{},"manager":"x","operation":"…'
        - 'CSIDriver oracle-full: metadata.name = "0"'
        - 'CSIDriver oracle-full: metadata.name = "10.0.0.300"'
        - 'CSIDriver oracle-full: metadata.namespace = "x"'
        - 'CSIDriver oracle-full: metadata.ownerReferences = []'
        - 'CSIDriver oracle-full: metadata.ownerReferences = [{"apiVersion":"x","blockOwnerDeletion":true,"controller":true,"kind":"x","na…'
        - 'CSIDriver oracle-full: metadata.resourceVersion = "x"'
        - 'CSIDriver oracle-full: metadata.selfLink = "x"'
        - 'CSIDriver oracle-full: metadata.uid = "x"'
        - 'CSIDriver oracle-full: spec.attachRequired = absent'
        - 'CSIDriver oracle-full: spec.attachRequired = false'
        - 'CSIDriver oracle-full: spec.attachRequired = null'
        - 'CSIDriver oracle-full: spec.fsGroupPolicy = absent'
        - 'CSIDriver oracle-full: spec.fsGroupPolicy = null'
        - 'CSIDriver oracle-full: spec.nodeAllocatableUpdatePeriodSeconds = 2147483648'
        - 'CSIDriver oracle-full: spec.nodeAllocatableUpdatePeriodSeconds = 65536'
        - 'CSIDriver oracle-full: spec.nodeAllocatableUpdatePeriodSeconds = absent'
        - 'CSIDriver oracle-full: spec.nodeAllocatableUpdatePeriodSeconds = null'
        - 'CSIDriver oracle-full: spec.podInfoOnMount = absent'
        - 'CSIDriver oracle-full: spec.podInfoOnMount = false'
        - 'CSIDriver oracle-full: spec.podInfoOnMount = null'
        - 'CSIDriver oracle-full: spec.requiresRepublish = absent'
        - 'CSIDriver oracle-full: spec.requiresRepublish = false'
        - 'CSIDriver oracle-full: spec.requiresRepublish = null'
        - 'CSIDriver oracle-full: spec.seLinuxMount = absent'
        - 'CSIDriver oracle-full: spec.seLinuxMount = false'
        - 'CSIDriver oracle-full: spec.seLinuxMount = null'
        - 'CSIDriver oracle-full: spec.storageCapacity = absent'
        - 'CSIDriver oracle-full: spec.storageCapacity = false'
        - 'CSIDriver oracle-full: spec.storageCapacity = null'
        - 'CSIDriver oracle-full: spec.tokenRequests = [null]'
        - 'CSIDriver oracle-full: spec.tokenRequests = [{"audience":"a","expirationSeconds":3600},{}]'
        - 'CSIDriver oracle-full: spec.tokenRequests.0 = null'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = ""'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "-dash"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "../up"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "0"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "10.0.0.300"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "Bad Value!"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "a/b"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = "é"'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = absent'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.audience = null'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.expirationSeconds = 2147483648'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.expirationSeconds = 65536'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.expirationSeconds = absent'
        - 'CSIDriver oracle-full: spec.tokenRequests.0.expirationSeconds = null'
        - 'CSIDriver oracle-full: spec.volumeLifecycleModes = ["Persistent","Ephemeral","Persistent"]'
        - 'CSIDriver oracle-full: spec.volumeLifecycleModes = []'
        - 'CSIDriver oracle-full: spec.volumeLifecycleModes = absent'
        - 'CSIDriver oracle-full: spec.volumeLifecycleModes = null'
        - 'CSIDriver oracle-full: spec.volumeLifecycleModes.0 = absent'
        - 'CSIDriver oracle-full: spec.volumeLifecycleModes.1 = absent'
      differences:
        - at: header.warning
          official: <absent>
          wherry: 299 - "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes"
    - suite: invalid-updates
      cases:
        - CSIDriver oracle-full-standing
        - 'CSIDriver oracle-full-standing: spec.tokenRequests = [null]'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests = [{"audience":"a","expirationSeconds":3600},{}]'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0 = null'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = ""'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "-dash"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "../up"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "0"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "10.0.0.300"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "Bad Value!"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "a/b"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = "é"'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = absent'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.audience = null'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.expirationSeconds = 2147483648'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.expirationSeconds = 65536'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.expirationSeconds = absent'
        - 'CSIDriver oracle-full-standing: spec.tokenRequests.0.expirationSeconds = null'
      differences:
        - at: header.warning
          official: <absent>
          wherry: 299 - "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes"

- reason: Since v1.35, counters are defined in another slice of the pool than devices.
  entries:
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.sharedCounters = [{"counters":{"x":{}},"name":"x"}]'
      steps: [1]
      differences:
        - at: status
          official: 201
          wherry: 422
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.sharedCounters = [{"counters":{"x":{}},"name":"x"}]'
      steps: [1]
      differences:
        - at: status
          official: 200
          wherry: 422
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.consumesCounters = [{"counterSet":"x","counters":{"x":{}}}]'
      steps: [1]
      differences:
        - at: status
          official: 422
          wherry: 201
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.consumesCounters = [{"counterSet":"x","counters":{"x":{}}}]'
      steps: [1]
      differences:
        - at: status
          official: 422
          wherry: 200

- reason: Since v1.35, impersonation without a user is a bad request.
  entries:
    - suite: requests
      cases:
        - GET /api/v1/namespaces/oracle/configmaps  impersonate-group x
        - GET /api/v1/namespaces/oracle/configmaps  impersonate-uid x
      steps: [1]
      differences:
        - at: status
          official: 500
          wherry: 400

- reason: Since v1.35, a failed CEL rule shows a simple value instead of its type, and nothing for an object or a list.
  entries:
    - suite: extremes
      cases:
        - 'order: "a"'
      differences:
        - at: body.details.causes[]
          official: '… "string": …'
          wherry: '… "a": …'
    - suite: extremes
      cases:
        - 'next: 9007199254740992'
      differences:
        - at: body.details.causes[]
          official: '… "integer": …'
          wherry: '… 9007199254740992: …'
    - suite: extremes
      cases:
        - 'keys: {"constructor":"a"}'
      differences:
        - at: body.details.causes[]
          official: '… "object": …'
          wherry: … …
    - suite: extremes
      cases:
        - 'period: "1d"'
      differences:
        - at: body.details.causes[]
          official: '… "string": …'
          wherry: '… "1d": …'
    - suite: invalid-objects
      cases:
        - 'Box least: spec.size = 2147483648'
        - 'Box least: spec.size = 65536'
      differences:
        - at: body.details.causes[]
          official: '… "object": …'
          wherry: … …
    - suite: invalid-updates
      cases:
        - 'Box least-standing: spec.size = 2147483648'
        - 'Box least-standing: spec.size = 65536'
      differences:
        - at: body.details.causes[]
          official: '… "object": …'
          wherry: … …

- reason: Since v1.35, a device taint may have the effect None.
  entries:
    - suite: invalid-objects
      cases:
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "-dash"'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "../up"'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "0"'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "10.0.0.300"'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "Bad Value!"'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "a/b"'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'DeviceTaintRule oracle-full: spec.taint.effect = "é"'
      differences:
        - at: body.details.causes[]
          official: … "NoSchedule"
          wherry: … "NoSchedule", "None"
    - suite: invalid-updates
      cases:
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "-dash"'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "../up"'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "0"'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "10.0.0.300"'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "Bad Value!"'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "a/b"'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'DeviceTaintRule oracle-full-standing: spec.taint.effect = "é"'
      differences:
        - at: body.details.causes[]
          official: … "NoSchedule"
          wherry: … "NoSchedule", "None"

- reason: Since v1.35, the restart rules of an init container need its restartPolicy.
  entries:
    - suite: invalid-objects
      cases:
        - 'Pod full: spec.initContainers.0.restartPolicyRules = [{"action":"x","exitCodes":{"operator":"x","values":[]}}]'
      steps: [1]
      differences:
        - at: status
          official: 201
          wherry: 422
    - suite: invalid-updates
      cases:
        - 'Pod full-standing: spec.initContainers.0.restartPolicyRules = [{"action":"x","exitCodes":{"operator":"x","values":[]}}]'
      differences:
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueRequired spec.initContainers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used'

- reason: Since v1.35, the path of a RuntimeClass's toleration has `tolerations` only once.
  entries:
    - suite: invalid-objects
      cases:
        - 'RuntimeClass oracle-full: scheduling.tolerations = [{"key":"k","operator":"Exists","effect":"NoSchedule"},{}]'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[1].operator: …'
          wherry: '… scheduling.tolerations[1].operator: …'
    - suite: invalid-objects
      cases:
        - 'RuntimeClass oracle-full: scheduling.tolerations = [null]'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0 = null'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "-dash"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "../up"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "0"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "10.0.0.300"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "Bad Value!"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "a/b"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.operator = "é"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.value = "x"'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[0].operator: …'
          wherry: '… scheduling.tolerations[0].operator: …'
    - suite: invalid-objects
      cases:
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "-dash"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "../up"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "0"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "10.0.0.300"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "Bad Value!"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "a/b"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.effect = "é"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.tolerationSeconds = 1'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[0].effect: …'
          wherry: '… scheduling.tolerations[0].effect: …'
    - suite: invalid-objects
      cases:
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.key = "-dash"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.key = "../up"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.key = "Bad Value!"'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.key = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'RuntimeClass oracle-full: scheduling.tolerations.0.key = "é"'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[0].key: …'
          wherry: '… scheduling.tolerations[0].key: …'
    - suite: invalid-updates
      cases:
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations = [null]'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0 = null'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "-dash"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "../up"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "0"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "10.0.0.300"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "Bad Value!"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "a/b"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.operator = "é"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.value = "x"'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[0].operator: …'
          wherry: '… scheduling.tolerations[0].operator: …'
    - suite: invalid-updates
      cases:
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations = [{"key":"k","operator":"Exists","effect":"NoSchedule"},{}]'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[1].operator: …'
          wherry: '… scheduling.tolerations[1].operator: …'
    - suite: invalid-updates
      cases:
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "-dash"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "../up"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "0"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "10.0.0.300"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "Bad Value!"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "a/b"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.effect = "é"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.tolerationSeconds = 1'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[0].effect: …'
          wherry: '… scheduling.tolerations[0].effect: …'
    - suite: invalid-updates
      cases:
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.key = "-dash"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.key = "../up"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.key = "Bad Value!"'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.key = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'RuntimeClass oracle-full-standing: scheduling.tolerations.0.key = "é"'
      differences:
        - at: body.details.causes[]
          official: '… scheduling.tolerations.tolerations[0].key: …'
          wherry: '… scheduling.tolerations[0].key: …'

- reason: v1.35 has other errors for the names and values of devices' attributes.
  entries:
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = "-dash"'
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = "0"'
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = "10.0.0.300"'
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = "Bad Value!"'
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = "é"'
        - 'ResourceClaimTemplate full: spec.spec.devices.constraints = [{"distinctAttribute":"x","matchAttribute":"x","requests":["x"]}]'
      differences:
        - at: body.details.causes[]
          official: … must include a domain
          wherry: … a fully qualified name must be a domain and a name separated by a slash
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.constraints.0.matchAttribute = ""'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices.constraints[0].matchAttribute: Required value: name required'
          wherry: <absent>
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid spec.devices.constraints[0].matchAttribute: Invalid value: "": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid spec.devices.constraints[0].matchAttribute: Invalid value: "": a fully qualified name must be a domain and a name separated by a slash'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.attributes = {"model":{"string":"a"},"cores":{"int":4},"ok":{"bool":true},"driver":{"versi…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[bad key!]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[bad key!]: Invalid value: "": …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.attributes = {"model":{"string":"a"},"cores":{"int":4},"ok":{"bool":true},"driver":{"versi… (2)'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[]: Required value: name required'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[]: Invalid value: "": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[]: Invalid value: "": …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.model = null'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.model.string = absent'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.model.string = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[model]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[model]: Invalid value: "": …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.cores = null'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.cores.int = absent'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.cores.int = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[cores]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[cores]: Invalid value: "": …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.ok = null'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.ok.bool = absent'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.ok.bool = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[ok]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[ok]: Invalid value: "": …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.driver = null'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.driver.version = absent'
        - 'ResourceSlice oracle-full: spec.devices.0.attributes.driver.version = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[driver]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[driver]: Invalid value: "": …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices.0.capacity = {"memory":{"value":"1Gi"},"":{}}'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].capacity[]: Required value: name required'
          wherry: 'FieldValueInvalid spec.devices[0].capacity[]: Invalid value: "": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = "-dash"'
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = "0"'
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = "10.0.0.300"'
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = "Bad Value!"'
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…'
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = "é"'
        - 'ResourceClaimTemplate full-standing: spec.spec.devices.constraints = [{"distinctAttribute":"x","matchAttribute":"x","requests":["x"]}]'
      differences:
        - at: body.details.causes[]
          official: … must include a domain
          wherry: … a fully qualified name must be a domain and a name separated by a slash
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.constraints.0.matchAttribute = ""'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices.constraints[0].matchAttribute: Required value: name required'
          wherry: <absent>
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid spec.devices.constraints[0].matchAttribute: Invalid value: "": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
        - at: body.details.causes[]
          official: <absent>
          wherry: 'FieldValueInvalid spec.devices.constraints[0].matchAttribute: Invalid value: "": a fully qualified name must be a domain and a name separated by a slash'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes = {"model":{"string":"a"},"cores":{"int":4},"ok":{"bool":true},"driver":{"versi…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[bad key!]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[bad key!]: Invalid value: "": …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes = {"model":{"string":"a"},"cores":{"int":4},"ok":{"bool":true},"driver":{"versi… (2)'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[]: Required value: name required'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[]: Invalid value: "": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[]: Invalid value: "": …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.model = null'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.model.string = absent'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.model.string = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[model]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[model]: Invalid value: "": …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.cores = null'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.cores.int = absent'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.cores.int = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[cores]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[cores]: Invalid value: "": …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.ok = null'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.ok.bool = absent'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.ok.bool = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[ok]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[ok]: Invalid value: "": …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.driver = null'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.driver.version = absent'
        - 'ResourceSlice oracle-full-standing: spec.devices.0.attributes.driver.version = null'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].attributes[driver]: Required value: …'
          wherry: 'FieldValueInvalid spec.devices[0].attributes[driver]: Invalid value: "": …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices.0.capacity = {"memory":{"value":"1Gi"},"":{}}'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices[0].capacity[]: Required value: name required'
          wherry: 'FieldValueInvalid spec.devices[0].capacity[]: Invalid value: "": a valid C identifier must start with alphabetic character or ''_'', followed by a string of alphanumeric characters or ''_'' (e.g. ''my_name'',  or ''MY_NAME'',  or ''MyName'', regex used for validation is ''[A-Za-z_][A-Za-z0-9_]*'')'

- reason: Since v1.35, a duplicate request or device is reported at the item, not at its name.
  entries:
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.requests = [{"name":"one","exactly":{"deviceClassName":"gpu","allocationMode":"ExactCoun…'
      differences:
        - at: body.details.causes[]
          official: '… spec.devices.requests[2].name: …'
          wherry: '… spec.devices.requests[2]: …'
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.requests.1.firstAvailable = [{"name":"a","deviceClassName":"gpu"},{"name":"b","deviceClassName":"cpu","al…'
      differences:
        - at: body.details.causes[]
          official: '… spec.devices.requests[1].firstAvailable[2].name: …'
          wherry: '… spec.devices.requests[1].firstAvailable[2]: …'
    - suite: invalid-objects
      cases:
        - 'ResourceClaimTemplate full: spec.spec.devices.requests = [{"name":"one","exactly":{"deviceClassName":"gpu"}},{"name":"one","exactly":{…'
      differences:
        - at: body.details.causes[]
          official: '… spec.spec.devices.requests[1].name: …'
          wherry: '… spec.spec.devices.requests[1]: …'
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices = [{"name":"gpu-0","attributes":{"model":{"string":"a"},"cores":{"int":4},"ok":…'
      differences:
        - at: body.details.causes[]
          official: '… spec.devices[1].name: …'
          wherry: '… spec.devices[1]: …'
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.requests = [{"name":"one","exactly":{"deviceClassName":"gpu","allocationMode":"ExactCoun…'
      differences:
        - at: body.details.causes[]
          official: '… spec.devices.requests[2].name: …'
          wherry: '… spec.devices.requests[2]: …'
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.requests.1.firstAvailable = [{"name":"a","deviceClassName":"gpu"},{"name":"b","deviceClassName":"cpu","al…'
      differences:
        - at: body.details.causes[]
          official: '… spec.devices.requests[1].firstAvailable[2].name: …'
          wherry: '… spec.devices.requests[1].firstAvailable[2]: …'
    - suite: invalid-updates
      cases:
        - 'ResourceClaimTemplate full-standing: spec.spec.devices.requests = [{"name":"one","exactly":{"deviceClassName":"gpu"}},{"name":"one","exactly":{…'
      differences:
        - at: body.details.causes[]
          official: '… spec.spec.devices.requests[1].name: …'
          wherry: '… spec.spec.devices.requests[1]: …'
    - suite: invalid-updates
      cases:
        - 'ResourceSlice oracle-full-standing: spec.devices = [{"name":"gpu-0","attributes":{"model":{"string":"a"},"cores":{"int":4},"ok":…'
      differences:
        - at: body.details.causes[]
          official: '… spec.devices[1].name: …'
          wherry: '… spec.devices[1]: …'

- reason: Since v1.35, a request with both `exactly` and `firstAvailable` is not validated any further.
  entries:
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.requests.0.firstAvailable = [{"allocationMode":"x","capacity":{"requests":{}},"count":1,"deviceClassName"…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices.requests[0].firstAvailable[0].selectors[0].cel: Required value'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueNotSupported spec.devices.requests[0].firstAvailable[0].allocationMode: Unsupported value: "x": supported values: "All", "ExactCount"'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.requests.1.exactly = {}'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices.requests[1].exactly.deviceClassName: Required value'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'ResourceClaim full: spec.devices.requests.1.exactly = {"adminAccess":true,"allocationMode":"x","capacity":{"requests":{"x":"1"}},"c…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueInvalid spec.devices.requests[1].exactly.selectors[0].cel.expression: Invalid value: "": compilation failed: ERROR: <input>:1:0: Syntax error: mismatched input ''<EOF>'' expecting {''['', ''{'', ''('', ''.'', ''-'', ''!'', ''true'', ''false'', ''null'', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueNotSupported spec.devices.requests[1].exactly.allocationMode: Unsupported value: "x": supported values: "All", "ExactCount"'
          wherry: <absent>
    - suite: invalid-objects
      cases:
        - 'ResourceClaimTemplate full: spec.spec.devices.requests.0.firstAvailable = [{"allocationMode":"x","capacity":{"requests":{}},"count":1,"deviceClassName"…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.spec.devices.requests[0].firstAvailable[0].selectors[0].cel: Required value'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueNotSupported spec.spec.devices.requests[0].firstAvailable[0].allocationMode: Unsupported value: "x": supported values: "All", "ExactCount"'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.requests.0.firstAvailable = [{"allocationMode":"x","capacity":{"requests":{}},"count":1,"deviceClassName"…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices.requests[0].firstAvailable[0].selectors[0].cel: Required value'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueNotSupported spec.devices.requests[0].firstAvailable[0].allocationMode: Unsupported value: "x": supported values: "All", "ExactCount"'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.requests.1.exactly = {"adminAccess":true,"allocationMode":"x","capacity":{"requests":{"x":"1"}},"c…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueInvalid spec.devices.requests[1].exactly.selectors[0].cel.expression: Invalid value: "": compilation failed: ERROR: <input>:1:0: Syntax error: mismatched input ''<EOF>'' expecting {''['', ''{'', ''('', ''.'', ''-'', ''!'', ''true'', ''false'', ''null'', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueNotSupported spec.devices.requests[1].exactly.allocationMode: Unsupported value: "x": supported values: "All", "ExactCount"'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'ResourceClaim full-standing: spec.devices.requests.1.exactly = {}'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.devices.requests[1].exactly.deviceClassName: Required value'
          wherry: <absent>
    - suite: invalid-updates
      cases:
        - 'ResourceClaimTemplate full-standing: spec.spec.devices.requests.0.firstAvailable = [{"allocationMode":"x","capacity":{"requests":{}},"count":1,"deviceClassName"…'
      differences:
        - at: body.details.causes[]
          official: 'FieldValueRequired spec.spec.devices.requests[0].firstAvailable[0].selectors[0].cel: Required value'
          wherry: <absent>
        - at: body.details.causes[]
          official: 'FieldValueNotSupported spec.spec.devices.requests[0].firstAvailable[0].allocationMode: Unsupported value: "x": supported values: "All", "ExactCount"'
          wherry: <absent>

- reason: Since v1.35, a DeviceTaintRule has a status.
  entries:
    - suite: lifecycle
      cases:
        - DeviceTaintRule oracle-full
      differences:
        - at: body[][][]
          official: <absent>
          wherry: [3, '']
        - at: body[][][][][]
          official: <absent>
          wherry: [3, '']
    - suite: lifecycle
      cases:
        - DeviceTaintRule oracle-full
      steps: [26]
      differences:
        - at: status
          official: 404
          wherry: 200
    - suite: requests
      cases:
        - GET /apis/resource.k8s.io/v1alpha3
      differences:
        - at: body.resources[]
          official: <absent>
          wherry: {name: devicetaintrules/status, singularName: '', namespaced: false, kind: DeviceTaintRule, verbs: [get, patch, update]}

- reason: Since v1.35, a ResourceSlice omits an empty list of devices.
  entries:
    - suite: invalid-objects
      cases:
        - 'ResourceSlice oracle-full: spec.devices = []'
        - 'ResourceSlice oracle-full: spec.devices.0 = absent'
      differences:
        - at: body.metadata.managedFields[].fieldsV1.f:spec.f:devices
          official: {}
          wherry: <absent>
