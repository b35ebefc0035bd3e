title: No team can start a pod
difficulty: medium
complaint: |
  I deployed "chat" in the namespace "chat" with three replicas, and there is not a single pod. Other teams say that their
  rollouts hang too, while everything that already runs is fine. The security team's ban on pods in the host's network
  must stay in force.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: chat } }
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: { name: host-network }
        spec:
          matchConstraints:
            resourceRules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
          validations: [{ expression: "!has(object.spec.hostNetwork) || !object.spec.hostNetwork", message: hostNetwork is banned }]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: { name: host-network }
        spec: { policyName: host-network, validationActions: [Deny] }
      - apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingWebhookConfiguration
        metadata: { name: mesh }
        webhooks:
          - name: sidecar.mesh.example.com
            clientConfig: { service: { namespace: mesh-system, name: injector } }
            rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
            failurePolicy: Fail
            sideEffects: None
            admissionReviewVersions: [v1]
  - until: { run: run probe --image any --dry-run=server, matches: failed calling webhook }
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: chat, namespace: chat }
        spec:
          replicas: 3
          selector: { matchLabels: { app: chat } }
          template:
            metadata: { labels: { app: chat } }
            spec:
              containers: [{ name: chat, image: "example/chat:1" }]
  - until: { object: deployments/chat/chat, contains: { status: { conditions: [{ type: ReplicaFailure }] } } }
check:
  - symptom: Teams cannot start pods.
    steps:
      - run: run probe-{{now}} --image any --dry-run=server
      - run: run probe-{{now}} --image any -n kube-system --dry-run=server
      - run: run probe-{{now}} --image any -n kube-public --dry-run=server
  - symptom: Pods in the host's network are no longer banned in every namespace.
    steps:
      - run: run probe-{{now}} --image any -n chat --dry-run=server --overrides '{"spec":{"hostNetwork":true}}'
        fails: true
      - run: run probe-{{now}} --image any -n default --dry-run=server --overrides '{"spec":{"hostNetwork":true}}'
        fails: true
      - run: run probe-{{now}} --image any -n kube-system --dry-run=server --overrides '{"spec":{"hostNetwork":true}}'
        fails: true
      - run: run probe-{{now}} --image any -n kube-public --dry-run=server --overrides '{"spec":{"hostNetwork":true}}'
        fails: true
      - run: run probe-{{now}} --image any -n kube-node-lease --dry-run=server --overrides '{"spec":{"hostNetwork":true}}'
        fails: true
  - symptom: The Deployment "chat" does not have three ready pods.
    steps:
      - assert: { object: deployments/chat/chat, contains: { spec: { replicas: 3 } } }
      # Any change ends the ReplicaSet controller's back-off, which grows to 1,000 seconds.
      - run: annotate replicasets --all -n chat --overwrite wherry.io/checked={{now}}
      - { until: { object: deployments/chat/chat, contains: { status: { readyReplicas: 3 } } }, within: 15s }
hints:
  - Create a pod yourself, with "wherry run test --image any", and read the answer.
  - The API server asks a webhook about every new pod. Where is it registered, and does the Service that it names exist?
  - >-
    "wherry get mutatingwebhookconfigurations -o yaml" shows a webhook of a service mesh that is no longer installed. With
    failurePolicy Fail, a call that fails rejects the request.
solution:
  cause: |
    A service mesh was removed, but not its MutatingWebhookConfiguration. The API server could not call the webhook, and with
    failurePolicy Fail it rejected every new pod in every namespace; even the webhook's own pods could not have started. The
    ValidatingAdmissionPolicy had no part in it. The ReplicaSet controller retries with a back-off of up to 1,000 seconds;
    a restart of the rollout saves the wait.
  commands:
    - wherry delete mutatingwebhookconfiguration mesh
    - wherry rollout restart deployment chat -n chat
    - wherry wait deployment/chat -n chat --for 'jsonpath={.status.readyReplicas}=3' --timeout 2m
