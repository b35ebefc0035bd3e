title: A fail-closed webhook hangs, and blocks its own replacement
summary: >-
  A webhook that fails closed hung, and blocked the writes that it matched. Those included its own new pod and the API
  server's start, so only deleting its configuration helped.
description: |
  During an upgrade of a GKE control plane, an Open Policy Agent webhook did not answer. It also covered kube-system, so
  a starting API server could not update a ConfigMap there and never became healthy. Kubelets could not report, and
  GKE's auto-repair recreated nodes again and again. Deleting the webhook's configuration ended the outage. Afterwards
  the team limited it to the namespaces and resources that its policy was about, and gave it a liveness probe.

  With failurePolicy Fail, a webhook is a dependency of every write that it matches. If it matches its own pods, it
  cannot be restarted by deleting them. Webhooks are never called for webhook configurations, so that way out stays open.
incident:
  where: Jetstack
  source: https://blog.jetstack.io/blog/gke-webhook-outage/
  differences: >-
    There is no auto-repair, and the replay loses the webhook's pod by deleting it, where the incident lost whole nodes.
    Today's API server becomes healthy without that ConfigMap, but not without its default roles. So a role that is
    deleted before a restart stands for one that an upgrade brings.
cluster: { nodes: 1 }
steps:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-policy } }
  - certificate: lab-policy/policy
    saveAs: ca
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: policy, namespace: lab-policy }
        spec:
          selector: { matchLabels: { app: policy } }
          template:
            metadata: { labels: { app: policy } }
            spec:
              containers:
                - name: webhook
                  image: wherry/webhook:1
                  volumeMounts: [{ name: tls, mountPath: /tls }]
                  readinessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 1 }
              volumes: [{ name: tls, secret: { secretName: policy } }]
      - apiVersion: v1
        kind: Service
        metadata: { name: policy, namespace: lab-policy }
        spec: { selector: { app: policy }, ports: [{ port: 443, targetPort: 8443 }] }
  - until: { endpoints: lab-policy/policy, count: 1 }
    within: 120s
  - apply:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: lab-policy }
        webhooks:
          - &webhook
            name: policy.lab.example
            clientConfig: { service: { namespace: lab-policy, name: policy }, caBundle: "{{ca}}" }
            rules: [{ apiGroups: ["", rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: ["*"] }]
            failurePolicy: Fail
            timeoutSeconds: 2
            sideEffects: None
            admissionReviewVersions: [v1]
    note: every core resource and RBAC, in every namespace
  - until: &enforced { run: "run lab-denied --image wherry/echo:1 --labels policy=deny --dry-run=server", matches: policy=deny is not allowed }
  - until: { writes: acknowledged }
    name: healthy
    phase: setup
    note: A policy webhook with failurePolicy Fail checks writes, its own pods included.

  - run: exec -n lab-policy deployment/policy -- node -e "process.kill(1, 'SIGUSR2')"
    name: hung
    phase: fault
    note: The webhook's process stops answering. Its port stays open, so its pod stays ready.
  - until: { writes: stopped }
    name: blocked
  - run: create configmap lab-system -n kube-system
    fails: true
    matches: failed calling webhook "policy.lab.example"
    phase: impact
    note: A write to kube-system, such as a starting API server makes, times out at the webhook.
  - run: delete pod -n lab-policy -l app=policy
    phase: reaction
    note: An operator deletes the webhook's pod to restart it.
  - until: { event: 'create pods/lab-policy.*answered with 500', logged: true }
    within: 120s
    phase: impact
    note: The ReplicaSet cannot create the webhook's pod, because that needs the webhook's approval. Not even an Event about it can be written.
  - assert: { run: get pods -n lab-policy, matches: No resources }
    for: 5s
    name: locked

  - run: delete clusterrole system:heapster
  - fault: kill
    target: apiserver
    for: 1s
    phase: fault
    note: The API server is upgraded, and has a default role to create.
  - until: { fact: apiserver exited }
    within: 120s
    phase: impact
    note: The webhook refuses that role too. The post-start hook fails, and the API server exits.
  - until: { run: get --raw /readyz, matches: '\[\+\]ping ok' }
    within: 90s
    note: until it exits again, it serves a client that does not wait for its readiness

  - delete: validatingwebhookconfigurations/lab-policy
    name: deleted
    phase: recovery
    note: An operator deletes the ValidatingWebhookConfiguration.
  - until: { writes: acknowledged }
    name: written
  - until: { run: get pods -n lab-policy, matches: '1/1 +Running' }
    within: 300s
    note: the controller-manager has lost its Lease meanwhile, and the kubelet's informers back off
  - until: { endpoints: lab-policy/policy, count: 1 }
    within: 120s
  - apply:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: lab-policy }
        webhooks:
          - <<: *webhook
            rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
            namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }
    name: narrowed
    phase: recovery
    note: The webhook is registered again, for pods in the namespace default only.
  - until: *enforced
  - run: delete pod -n lab-policy -l app=policy
  - until: { pods: app=policy, namespace: lab-policy, ready: 1 }
    name: replaced
    phase: recovery
    note: Its pod was deleted once more, and this time it is replaced.
  - delete: validatingwebhookconfigurations/lab-policy
    phase: cleanup
  - delete: namespaces/lab-policy
expect:
  - name: writes that fail while the webhook is gone
    measure: errorRate
    from: blocked
    to: locked
    atLeast: 100%
  - name: requests rejected because the webhook could not be called
    measure: increase
    metric: apiserver_admission_webhook_rejection_count{error_type="calling_webhook_error"}
    from: healthy
    to: locked
    atLeast: 3
  - name: from deleting the configuration until the next write
    from: deleted
    to: written
    atMost: 10s
  - name: writes that fail when the narrowed webhook loses its pod
    measure: errorRate
    from: narrowed
    to: replaced
    atMost: 0%
