title: A namespace with fifty Services is deleted
summary: >-
  A deleted namespace stayed Terminating, because a pod and a ConfigMap had finalizers that nobody removed. Pods go
  first, so its Services stayed as long as the pod did.
description: |
  Deleting a namespace deletes everything in it: pods first, then the rest. Its finalizer keeps the namespace
  Terminating until it is empty. A deletion cannot be undone except from a backup (see the experiment backup-restored).
parameters:
  services: 50
assumesDefaults: true
steps:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-doomed } }
  - until: { object: serviceaccounts/lab-doomed/default, exists: true }
  - apply:
      - apiVersion: v1
        kind: Service
        metadata: { name: service-$n, namespace: lab-doomed }
        spec: { selector: { app: "app-$n" }, ports: [{ port: 80 }] }
    times: '{{services}}'
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: slow, namespace: lab-doomed, finalizers: [example.com/by-hand] }
        spec: { schedulingGates: [{ name: example.com/never }], containers: [{ name: web, image: "wherry/echo:1" }] }
      - apiVersion: v1
        kind: ConfigMap
        metadata: { name: kept, namespace: lab-doomed, finalizers: [example.com/by-hand] }
    note: a finalizer that is never removed blocks its object, and so the namespace
  - wait: 1s
    phase: setup
    note: A namespace has {{services}} Services, and a pod and a ConfigMap with a finalizer.
  - delete: namespaces/lab-doomed
    phase: fault
    note: The namespace is deleted. Its pod and its ConfigMap have a finalizer that no controller removes.
  - until: { run: get pod slow -n lab-doomed, matches: Terminating }
  - assert: { object: 'services/lab-doomed/service-{{services}}', exists: true }
    for: 2s
    phase: impact
    note: The pod is Terminating, and the Services stay. Pods go first, so that none runs on without its network policies.
  - run: >-
      patch pod slow -n lab-doomed --type merge -p '{"metadata":{"finalizers":null}}'
    name: deleted
    phase: recovery
    note: An operator removes the pod's finalizer.
  - until: { object: 'services/lab-doomed/service-{{services}}', exists: false }
    name: emptied
    phase: recovery
    note: The Services are deleted.
  - assert: { object: namespaces/lab-doomed, exists: true }
    for: 2s
  - run: get namespace lab-doomed -o yaml
    note: its conditions say what remains
  - run: >-
      patch configmap kept -n lab-doomed --type merge -p '{"metadata":{"finalizers":null}}'
    name: freed
    phase: recovery
    note: An operator removes the ConfigMap's finalizer.
  - until: { object: namespaces/lab-doomed, exists: false }
    name: gone
    phase: recovery
    note: The namespace is gone.
expect:
  - name: from the last pod's end until its Services are gone
    from: deleted
    to: emptied
    atMost: 45s
    upstream: at the controller's next attempt, which comes after about half of the pod's grace period
    source: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
  - name: from the last finalizer's removal until the namespace is gone
    from: freed
    to: gone
    atMost: 30s
    upstream: retried with exponential back-off
    source: https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/
