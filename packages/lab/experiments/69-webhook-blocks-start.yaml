title: A dead webhook keeps the API server from starting
summary: >-
  A restarted API server had to create a default role, and a dead webhook refused that write. So the server never became
  ready, and exited.
description: |
  A starting API server creates the default roles that are missing, as after an upgrade that brings a new one. It does so
  as a client of itself, so webhooks see these writes. If one that fails closed is down, the post-start hook fails after
  30 s, and the server exits. It serves administrators during those 30 s, which is the time to delete the webhook's
  configuration. A load balancer does not send them there, since the server is not ready.

  With --mitigation own-writes-skip-admission the server starts.
steps:
  - apply:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: lab-guard }
        webhooks:
          - name: guard.lab.example
            clientConfig: { url: "https://127.0.0.1:1/nobody" }
            rules: [{ apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: ["*"] }]
            failurePolicy: Fail
            sideEffects: None
            admissionReviewVersions: [v1]
  - run: delete clusterrole system:heapster
    phase: setup
    note: A webhook that fails closed is down, and a default role is missing.
  - fault: kill
    target: apiserver
    for: 1s
    name: killed
  - until: &unready { run: get --raw /readyz, matches: '\[\+\]ping ok' }
    within: 90s
    phase: detection
    note: The API server listens, but is not ready, and so /readyz lists its checks.
  - until: { fact: apiserver exited }
    within: 90s
    name: exited
    phase: impact
    note: The API server has exited.
  - until: *unready
    within: 90s
  - delete: validatingwebhookconfigurations/lab-guard
    name: freed
    phase: recovery
    note: An operator deletes the ValidatingWebhookConfiguration before the server exits again.
  - until: { run: get --raw /readyz, matches: ^ok }
    name: ready
  - assert: { object: clusterroles/system:heapster, exists: true }
  - until: { fact: scheduler was restarted }
    within: 180s
  - until: { fact: controller-manager was restarted }
    within: 180s
  - until: { fact: scheduler listed again }
    within: 180s
  - until: { fact: controller-manager listed again }
    within: 180s
expect:
  - name: from the restart until the API server exits
    from: killed
    to: exited
    atLeast: 30s
    atMost: 75s
  - name: from deleting the configuration until it is ready
    from: freed
    to: ready
    atMost: 20s
    upstream: as soon as the API servers observe the deletion
    source: https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
