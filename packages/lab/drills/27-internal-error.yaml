title: Creating a pod gives an internal error
difficulty: medium
machine: control-plane
complaint: |
  I deleted the shop's pods to get fresh ones, and none came. "kubectl run" fails too, with an internal error.
  The security team insists that their rule stays: a pod with the label policy=deny must be refused.
variants:
  - resources: pods
    replicas: '1'
    look: kubectl -n policy get events
    message: FailedCreate .*replicaset/policy-.*failed calling webhook
    what: Its only pod was lost, and the new one needed the approval of the webhook that it was to serve.
  - resources: pods, deployments, deployments/scale
    replicas: '0'
    look: kubectl -n policy scale deployment policy --replicas 1 --dry-run=server
    message: failed calling webhook "policy.example.com"
    what: Its Deployment was scaled to 0, and scaling it up needed the approval of the webhook that had no pod.
fault:
  - run: |
      kubectl delete validatingwebhookconfiguration policy --ignore-not-found
      kubectl delete namespace policy --ignore-not-found
      pem=$(openssl req -x509 -newkey rsa:2048 -noenc -keyout - -days 365 -subj /CN=policy -addext subjectAltName=DNS:policy.policy.svc)
      certificate=$(openssl x509 <<<"$pem" | base64 -w0)
      kubectl create --validate=false -f - <<END
      apiVersion: v1
      kind: List
      items:
        - { apiVersion: v1, kind: Namespace, metadata: { name: policy } }
        - apiVersion: v1
          kind: Secret
          metadata: { name: policy, namespace: policy }
          type: kubernetes.io/tls
          data: { tls.crt: $certificate, tls.key: $(openssl pkey <<<"$pem" | base64 -w0) }
        - apiVersion: v1
          kind: Service
          metadata: { name: policy, namespace: policy }
          spec: { selector: { app: policy }, ports: [{ port: 443, targetPort: 8443 }] }
        - apiVersion: apps/v1
          kind: Deployment
          metadata: { name: policy, namespace: policy }
          spec:
            replicas: 0
            selector: { matchLabels: { app: policy } }
            template:
              metadata: { labels: { app: policy } }
              spec:
                containers:
                  - name: webhook
                    image: wherry/webhook:1
                    volumeMounts: [{ name: tls, mountPath: /tls }]
                    readinessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 2 }
                volumes: [{ name: tls, secret: { secretName: policy } }]
        - apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingWebhookConfiguration
          metadata: { name: policy }
          webhooks:
            - name: policy.example.com
              clientConfig: { service: { namespace: policy, name: policy }, caBundle: $certificate }
              rules: [{ apiGroups: ['', apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [{{resources}}] }]
              failurePolicy: Fail
              timeoutSeconds: 3
              sideEffects: None
              admissionReviewVersions: [v1]
      END
  - until: kubectl run test --image wherry/echo:1 --dry-run=server 2>&1 | grep 'failed calling webhook'
  - run: |
      [ {{replicas}} = 0 ] || kubectl -n policy scale deployment policy --replicas {{replicas}}
      kubectl -n shop delete pods -l app=web --wait=false
signs:
  - run: kubectl -n shop get events
    shows: FailedCreate .*failed calling webhook "policy.example.com".*connection refused
    means: The ReplicaSet tries to create pods. The API server must ask a webhook first, and cannot reach it.
  - run: kubectl -n policy get deployment policy
    shows: ^policy +0/{{replicas}}
    means: The webhook's Service has no pod.
  - run: '{{look}}'
    shows: '{{message}}'
    means: The webhook applies to its own namespace, so it blocks its own repair.
hints:
  - Read the events in the namespace shop. Whom does the API server ask, and why is there no answer?
  - Try to bring the pod in the namespace policy back. Which object tells the API server to ask, and for which namespaces?
  - >-
    No webhook is asked about a ValidatingWebhookConfiguration. Give it a namespaceSelector that leaves out its own namespace.
    Then scale the Deployment policy to 1. A ReplicaSet that has failed waits for minutes, so use "kubectl rollout restart"
    on that Deployment, and then on the shop's.
cause: |
  The ValidatingWebhookConfiguration "policy" had failurePolicy Fail, and matched every namespace.
  {{what}}
  A webhook must leave out its own namespace, and should leave out kube-system.
chapter: 2-api-server.md#the-path-of-a-request
solution:
  - run: |
      kubectl patch validatingwebhookconfiguration policy -p '{"webhooks": [{"name": "policy.example.com", "namespaceSelector":
        {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["policy", "kube-system"]}]}}]}'
  - until: kubectl -n policy scale deployment policy --replicas 1
  - run: |
      # A ReplicaSet that has failed often waits for minutes before it tries again, and a new one does not.
      kubectl -n policy rollout restart deployment policy
  - until: kubectl run test --image wherry/echo:1 --dry-run=server
  - until: kubectl -n shop rollout restart deployment web
check:
  - symptom: No pod can be created.
    run: kubectl -n shop run check --image wherry/echo:1 --dry-run=server
  - symptom: A pod with the label policy=deny is not refused.
    run: kubectl -n shop run check --image wherry/echo:1 --labels policy=deny --dry-run=server 2>&1 | grep 'denied'
