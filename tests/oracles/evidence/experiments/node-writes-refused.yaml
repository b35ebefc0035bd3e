title: A kubelet's writes are refused
cluster: { nodes: 1 }
steps:
  - run: run steady --image wherry/echo:1
  - until: { pods: run=steady, ready: 1 }
    within: 300s
  - apply:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: { name: refuse }
        spec:
          matchConstraints:
            resourceRules: [{ apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"] }]
          validations:
            - expression: "!request.userInfo.username.startsWith('system:node:')"
              message: refused by the oracle
              reason: Forbidden
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: { name: refuse }
        spec: { policyName: refuse, validationActions: [Deny] }
  - wait: 10s
  - run: run late --image wherry/echo:1
  - run: delete pod steady --wait=false
  - wait: 80s
