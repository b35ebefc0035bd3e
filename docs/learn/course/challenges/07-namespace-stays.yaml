title: A deleted namespace does not go away
difficulty: medium
complaint: |
  We make a namespace for each pull request and delete it afterwards. "preview-42" has been Terminating for ages, although
  it looks empty. We delete dozens a day, so forcing this one is no help. All we changed lately is that we uninstalled a
  monitoring product. "kubectl top" must keep working.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: preview-42 } }
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: preview-42 } }
      - apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: { name: v1beta1.custom.metrics.k8s.io }
        spec:
          group: custom.metrics.k8s.io
          version: v1beta1
          groupPriorityMinimum: 100
          versionPriority: 100
          insecureSkipTLSVerify: true
          service: { namespace: monitoring, name: metrics-adapter }
  - until: { object: apiservices/v1beta1.custom.metrics.k8s.io, contains: { status: { conditions: [{ status: "False" }] } } }
  - delete: namespaces/preview-42
  - until:
      object: namespaces/preview-42
      contains: { status: { conditions: [{ type: NamespaceDeletionDiscoveryFailure, status: "True" }] } }
check:
  - symptom: '"kubectl top" no longer works.'
    steps:
      - until: { object: apiservices/v1beta1.metrics.k8s.io, contains: { status: { conditions: [{ status: "True" }] } } }
        within: 5s
  - symptom: Deleted namespaces stay Terminating.
    steps:
      - run: api-resources
      # Any change ends the namespace controller's back-off, which grows to a minute.
      - until: { run: 'annotate namespace preview-42 --overwrite wherry.io/checked={{now}}', matches: annotated|not found }
      - { until: { object: namespaces/preview-42, exists: false }, within: 30s }
hints:
  - The namespace controller reports what it waits for. Read the conditions in "wherry get namespace preview-42 -o yaml".
  - To empty a namespace, the controller must list every kind of object that the cluster serves. Try "wherry api-resources".
  - One line of "wherry get apiservices" is not available. Its server was uninstalled and will not come back.
solution:
  cause: |
    The uninstalled product left its APIService behind, so discovery of custom.metrics.k8s.io failed. The namespace controller
    could not tell whether that API has objects in the namespace, and so kept the finalizer of every deleted namespace.
    Removing the finalizer by hand frees one namespace and may leave objects in the store. The controller retries within a
    minute.
  commands:
    - wherry delete apiservice v1beta1.custom.metrics.k8s.io
    - wherry wait namespace/preview-42 --for delete --timeout 2m
