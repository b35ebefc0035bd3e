# About a group that nobody serves: other cases must not meet them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: oracle-full }
webhooks:
  - name: one.example.com
    admissionReviewVersions: [v1, v1beta1]
    clientConfig: { service: { namespace: n, name: s, path: /check, port: 8443 } }
    failurePolicy: Ignore
    matchPolicy: Exact
    sideEffects: None
    timeoutSeconds: 5
    namespaceSelector: { matchLabels: { a: b } }
    objectSelector: { matchExpressions: [{ key: k, operator: Exists }] }
    matchConditions: [{ name: quiet, expression: "request.userInfo.username != 'x'" }]
    rules: [{ apiGroups: [nobody.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [things, things/status], scope: Namespaced }]
  - name: two.example.com
    admissionReviewVersions: [v1]
    clientConfig: { url: "https://example.com/check" }
    sideEffects: NoneOnDryRun
    rules: [{ apiGroups: [nobody.example.com], apiVersions: ["*"], operations: ["*"], resources: ["*"] }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: oracle-full }
webhooks:
  - name: one.example.com
    admissionReviewVersions: [v1]
    clientConfig: { service: { namespace: n, name: s } }
    reinvocationPolicy: IfNeeded
    sideEffects: None
    rules: [{ apiGroups: [nobody.example.com], apiVersions: [v1], operations: [DELETE], resources: [things] }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: oracle-full }
spec:
  failurePolicy: Fail
  paramKind: { apiVersion: v1, kind: ConfigMap }
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: { matchLabels: { a: b } }
    objectSelector: {}
    resourceRules: [{ apiGroups: [nobody.example.com], apiVersions: [v1], operations: [CREATE], resources: [things], resourceNames: [one] }]
    excludeResourceRules: [{ apiGroups: [nobody.example.com], apiVersions: [v1], operations: [CREATE], resources: [others] }]
  matchConditions: [{ name: named, expression: "has(object.metadata.name)" }]
  variables: [{ name: size, expression: "object.spec.size" }]
  validations:
    - { expression: "variables.size < 3", message: too big, reason: Invalid }
    - { expression: "object.metadata.name != params.data.name", messageExpression: "'no ' + object.metadata.name" }
  auditAnnotations: [{ key: size, valueExpression: "string(variables.size)" }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: oracle-full }
spec:
  policyName: oracle-nobody
  paramRef: { name: p, namespace: n, parameterNotFoundAction: Deny }
  validationActions: [Deny, Audit]
  matchResources: { namespaceSelector: { matchLabels: { a: b } } }
