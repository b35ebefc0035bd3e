title: An unavailable aggregated API blocks a namespace's deletion
summary: >-
  A deleted namespace stayed Terminating. An aggregated API was down, so the namespace controller could not tell whether
  objects were left.
description: |
  A namespace is removed only after all objects in it, of every kind, are deleted. If an aggregated API server is down,
  the namespace controller cannot tell whether that server has objects there. The namespace stays Terminating with the
  reason DiscoveryFailed. The fix is to restore the server or delete its APIService, not to remove the finalizer.
steps:
  - apply:
      - apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: { name: v1.gone.lab.example }
        spec:
          group: gone.lab.example
          version: v1
          groupPriorityMinimum: 1000
          versionPriority: 10
          insecureSkipTLSVerify: true
          service: { namespace: default, name: nobody }
      - { apiVersion: v1, kind: Namespace, metadata: { name: lab-held } }
  - until: { run: get apiservice v1.gone.lab.example, matches: 'False' }
    phase: setup
    note: An APIService is registered, and its server is down.
  - delete: namespaces/lab-held
    name: deleted
    phase: fault
    note: A namespace is deleted.
  - until: { run: get namespace lab-held -o yaml, matches: DiscoveryFailed }
    name: told
  - assert: { object: namespaces/lab-held, exists: true }
    for: 5s
    phase: impact
    note: The namespace is still Terminating.
  - delete: apiservices/v1.gone.lab.example
    name: freed
    phase: recovery
    note: An operator deletes the APIService.
  - until: { object: namespaces/lab-held, exists: false }
    within: 120s
    name: gone
    phase: recovery
    note: The namespace is gone.
expect:
  - name: until the namespace reports the cause
    from: deleted
    to: told
    atMost: 30s
    upstream: its condition NamespaceDeletionDiscoveryFailure
    source: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
  - name: from deleting the APIService until the namespace is gone
    from: freed
    to: gone
    atMost: 90s
    upstream: retried with exponential back-off
    source: https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/
