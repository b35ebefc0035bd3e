title: A validating webhook is down
description: |
  A validating webhook with failurePolicy Fail must approve every request that it matches. While it is down, those
  resources cannot be written. If it matches pods, it may never recover, because creating its own pod needs its
  approval. Webhooks are never called for webhook configurations, so deleting the configuration always works.
cluster: { failures: upstream }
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
  - until: { writes: stopped }
    name: locked
  - run: create configmap lab-refused
    fails: true
    matches: failed calling webhook "guard.lab.example"
  - run: create secret generic lab-allowed --from-literal=a=b
    note: resources that the webhook does not match can be written
  - delete: validatingwebhookconfigurations/lab-guard
    name: freed
  - until: { writes: acknowledged }
    name: written
  - run: delete secret lab-allowed
expect:
  - name: from deleting the configuration until the next write
    from: freed
    to: written
    atMost: 10s
    upstream: as soon as the API servers observe the deletion
    source: https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
