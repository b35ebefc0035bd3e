title: An owner is deleted, with and without its dependents
summary: >-
  A Deployment was deleted in three ways. With Orphan its pods stayed, with Foreground it waited for them, and with
  Background the garbage collector removed them afterwards.
description: |
  Objects list their owners in ownerReferences. When an owner is deleted, the garbage collector deletes its dependents,
  unless the propagation policy is Orphan. With Foreground the owner stays until its dependents are gone; with
  Background it is removed at once. An object whose owner does not exist is collected immediately.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-owner --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-owner, ready: 2 }
    within: 90s
  - run: delete deployment lab-owner --cascade=orphan
    phase: fault
    note: A Deployment is deleted with --cascade=orphan.
  - assert: { pods: app=lab-owner, ready: 2 }
    for: 3s
    phase: impact
    note: The ReplicaSet and its pods are orphaned, and keep running.
  - run: create deployment lab-owner --image wherry/echo:1 --replicas 2
    note: a Deployment of the same name adopts them
  - until: { pods: app=lab-owner, ready: 2 }
  - until: { run: 'get replicasets -l app=lab-owner -o jsonpath={..ownerReferences}', matches: Deployment }
    phase: reaction
    note: A new Deployment of the same name has adopted them.
  - run: delete deployment lab-owner --cascade=foreground --wait=false
    name: deleted
    phase: fault
    note: It is deleted with --cascade=foreground.
  - assert: { object: deployments/lab-owner, exists: true }
    for: 2s
    note: its pods take five seconds to stop
  - until: { object: deployments/lab-owner, exists: false }
    name: gone
    phase: impact
    note: It is gone only now, after its pods.
  - run: get pods -l app=lab-owner
    matches: No resources
  - run: create deployment lab-owner --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-owner, ready: 2 }
  - wait: 2s
  - run: delete deployment lab-owner --cascade=background
    phase: fault
    note: Another one is deleted with --cascade=background.
  - run: get pods -l app=lab-owner
    matches: lab-owner-
    phase: impact
    note: The owner is gone, its pods are not yet.
  - until: { run: get pods -l app=lab-owner, matches: No resources }
  - apply:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: lab-ownerless
          ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: lab-nobody, uid: 00000000-0000-0000-0000-000000000000 }]
    name: made
  - until: { object: configmaps/lab-ownerless, exists: false }
    name: collected
    phase: reaction
    note: A ConfigMap whose owner does not exist has been collected.
expect:
  - name: from a foreground deletion until the owner is gone
    from: deleted
    to: gone
    atLeast: 2s
    atMost: 45s
    upstream: dependents first, then the owner
    source: https://kubernetes.io/docs/concepts/architecture/garbage-collection/
  - name: until an object without its owner is gone
    from: made
    to: collected
    atMost: 10s
    upstream: as soon as the garbage collector has looked for the owner
    source: https://kubernetes.io/docs/concepts/architecture/garbage-collection/
