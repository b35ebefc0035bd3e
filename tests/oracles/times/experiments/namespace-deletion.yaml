title: The attempts to empty a namespace
description: |
  Four namespaces are deleted. One is empty, one has a pod that stops at once, and two have something that is removed by hand later: a
  ConfigMap with a finalizer, and a pod whose node has no kubelet. They are a second apart, so that their requests do not compete.

  wherry lab run namespace-deletion.yaml --official all --set grace=30,4
parameters:
  grace: 30
cluster: { hollowNodes: 1, kubeControllerManagerArg: [node-startup-grace-period=10m] }
steps:
  - apply: [{ apiVersion: v1, kind: Namespace, metadata: { name: doomed-$n } }]
    times: 4
  - until: { object: serviceaccounts/doomed-4/default, exists: true }
  - apply:
      - { apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: { name: spare }, spec: { cidrs: [10.200.0.0/24] } }
      - { apiVersion: v1, kind: Node, metadata: { name: silent } }
      - apiVersion: v1
        kind: Pod
        metadata: { name: web, namespace: doomed-2 }
        spec: { nodeName: hollow-node-1, terminationGracePeriodSeconds: '{{grace}}', containers: [{ name: web, image: 'wherry/echo:1' }] }
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: kept, namespace: doomed-3, finalizers: [example.com/by-hand] } }
      - apiVersion: v1
        kind: Pod
        metadata: { name: stuck, namespace: doomed-4 }
        spec: { nodeName: silent, terminationGracePeriodSeconds: '{{grace}}', containers: [{ name: web, image: 'wherry/echo:1' }] }
  - wait: 5s
  - { delete: servicecidrs/spare, name: range-deleted }
  - { delete: namespaces/doomed-1, name: empty-deleted }
  - wait: 1200ms
  - { delete: namespaces/doomed-2, name: stopping-deleted }
  - wait: 1200ms
  - { delete: namespaces/doomed-3, name: held-deleted }
  - wait: 1200ms
  - { delete: namespaces/doomed-4, name: stuck-deleted }
  - wait: 12s
  - run: patch configmap kept -n doomed-3 --type merge -p '{"metadata":{"finalizers":null}}'
  - wait: 6s
  - run: delete pod stuck -n doomed-4 --force --grace-period=0 --wait=false
  - { until: { object: servicecidrs/spare, exists: false }, name: range }
  - { until: { object: namespaces/doomed-1, exists: false }, name: empty }
  - { until: { object: namespaces/doomed-2, exists: false }, name: stopped }
  - { until: { object: namespaces/doomed-3, exists: false }, name: finalized }
  - { until: { object: namespaces/doomed-4, exists: false }, name: forced }
expect:
  - { name: the ServiceCIDR, from: range-deleted, to: range }
  - { name: the empty namespace, from: empty-deleted, to: empty }
  - { name: with a pod that stops, from: stopping-deleted, to: stopped }
  - { name: with a finalizer on a ConfigMap, from: held-deleted, to: finalized }
  - { name: with a pod that does not stop, from: stuck-deleted, to: forced }
