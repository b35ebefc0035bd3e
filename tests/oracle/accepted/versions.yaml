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

- reason: Since v1.35, counters may be defined in another slice of the pool.
  entries:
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
