title: A second Binding arrives for a pod that has a node
summary: >-
  A pod that had a node was bound again, as by a scheduler that has lost its Lease. The API server refused, because
  spec.nodeName can be set only once.
description: |
  A Binding carries no resourceVersion, so optimistic concurrency does not protect a pod from a scheduler that has lost
  its Lease. The API server does: it sets spec.nodeName only while that field is empty, and answers any later Binding
  with 409 Conflict. Here the second Binding is sent by hand.

  With --bug rebind-pods it is accepted, and two kubelets would start the pod.
steps:
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-bound }
        spec:
          nodeName: lab-first
          terminationGracePeriodSeconds: 0
          containers: [{ name: web, image: "wherry/echo:1" }]
  - wait: [1s, 2s]
  - apply:
      - apiVersion: v1
        kind: Binding
        metadata: { name: lab-bound }
        target: { kind: Node, name: lab-second }
    fails: true
    phase: fault
    note: A second Binding is sent for a pod that has a node.
  - until: { event: 'create bindings/default.*, answered with 409', logged: true }
    phase: reaction
    note: The API server has refused it.
  - delete: pods/lab-bound
    phase: cleanup
