title: A controller's own request limit sets the pace
summary: >-
  A large ReplicaSet got its pods slowly although the API server was idle, because each controller limits itself to 20
  requests a second.
description: |
  Each controller sends at most 20 requests a second, after a burst of 30. That limit, and not the API server, decides
  how fast a ReplicaSet gets its pods, and how fast the garbage collector removes them. The controller-manager logs
  the waits as client-side throttling. Other controllers have limits of their own, and do not wait.
steps:
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: lab-many }
        spec:
          replicas: 250
          selector: { matchLabels: { app: lab-many } }
          template:
            metadata: { labels: { app: lab-many } }
            spec:
              schedulingGates: [{ name: example.com/never }]
              containers: [{ name: web, image: "wherry/echo:1" }]
    name: asked
    phase: fault
    note: A ReplicaSet asks for 250 pods.
  - wait: 3s
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-meanwhile } }
    name: other
  - until: { object: serviceaccounts/lab-meanwhile/default, exists: true }
    name: served
    note: another controller is not held up
  - until: { object: replicasets/default/lab-many, contains: { status: { replicas: 250 } } }
    within: 90s
    name: created
    phase: impact
    note: The last pod exists.
  - delete: replicasets/lab-many
    name: deleted
  - until: { run: get pods -l app=lab-many, matches: No resources }
    within: 90s
    name: collected
  - assert: { event: '^controller-manager.*: Waited before sending request', logged: true }
  - delete: namespaces/lab-meanwhile
    phase: cleanup
expect:
  - name: until 250 pods exist
    from: asked
    to: created
    atLeast: 10s
    atMost: 30s
    upstream: 20 requests a second after a burst of 30 (--kube-api-qps, --kube-api-burst)
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: until another controller has acted meanwhile
    from: other
    to: served
    atMost: 5s
    upstream: each controller has its own client
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  - name: until the garbage collector has removed them
    from: deleted
    to: collected
    atLeast: 10s
    atMost: 30s
    upstream: about as many deletions a second as --kube-api-qps
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
