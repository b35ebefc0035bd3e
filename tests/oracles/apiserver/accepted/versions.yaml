- reason: Wherry stores a CustomResourceDefinition as v1, and upstream as v1beta1.
  entries:
    - suite: requests
      cases:
        - GET /apis/apiextensions.k8s.io/v1
      differences:
        - at: body.resources[].storageVersionHash
          official: jfWCUB31mvA=
          wherry: M5uH+AlWATY=

- reason: Each server reports its own version and build.
  entries:
    - suite: requests
      cases:
        - GET /version
        - GET /version  impersonate-user alice
        - GET /version anonymous
        - GET /version/
      differences:
        - at: body.compiler
          official: gc
          wherry: v8
