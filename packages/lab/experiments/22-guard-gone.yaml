title: A validating webhook is down
summary: >-
  A validating webhook with failurePolicy Fail was down, so every write that it matched was refused. Deleting its
  configuration ended that.
description: |
  A validating webhook with failurePolicy Fail must approve every request that it matches. While it is down, those
  resources cannot be written. If it matches pods, it may never recover, because creating its own pod needs its
  approval. Webhooks are never called for webhook configurations, so deleting the configuration always works.
steps:
  - wait: [1s, 2s]
  - apply:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: lab-guard }
        webhooks:
          - name: guard.lab.example
            clientConfig: { url: "https://127.0.0.1:1/nobody" }
            rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps] }]
            failurePolicy: Fail
            sideEffects: None
            admissionReviewVersions: [v1]
    name: guarded
    phase: fault
    note: A webhook for ConfigMaps is registered, and nothing answers at its address.
  - until: { writes: stopped }
    name: locked
  - run: create configmap lab-refused
    fails: true
    matches: failed calling webhook "guard.lab.example"
    phase: impact
    note: A ConfigMap cannot be created.
  - run: create secret generic lab-allowed --from-literal=a=b
    phase: impact
    note: Resources that the webhook does not match can be written.
  - delete: validatingwebhookconfigurations/lab-guard
    name: freed
    phase: recovery
    note: An operator deletes the webhook's configuration.
  - until: { writes: acknowledged }
    name: written
  - run: delete secret lab-allowed
    phase: cleanup
expect:
  - name: from deleting the configuration until the next write
    from: freed
    to: written
    atMost: 10s
    upstream: as soon as the API servers observe the deletion
    source: https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
