title: A new leader starts its controllers
description: |
  The standby reads the account of each controller, and then lists every resource. Both go through request limits. The lists have no fixed order.

  wherry lab run manager-start.yaml --official all --set qps=20,6 --seeds 2
parameters:
  qps: 20
cluster:
  controllerManagers: 2
  kubeControllerManagerArg:
    - kube-api-qps={{qps}}
    - leader-elect-lease-duration=6s
    - leader-elect-renew-deadline=4s
    - leader-elect-retry-period=1s
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - apply: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: owner, finalizers: [orphan] } }]
  - { fault: kill, target: controller-manager-leader }
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: made-meanwhile } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: 'wherry/echo:1' }] } }
  - delete: configmaps/default/owner
  - until: { object: leases/kube-system/kube-controller-manager, contains: { spec: { leaseTransitions: 1 } } }
    name: led
  - { until: { object: serviceaccounts/made-meanwhile/default, exists: true }, name: account }
  - { until: { object: deployments/default/web, contains: { status: { replicas: 1 } } }, name: pod }
  - { until: { object: configmaps/default/owner, exists: false }, name: collected }
expect:
  - { name: until a namespace has its account, from: led, to: account }
  - { name: until a Deployment has its pod, from: led, to: pod }
  - { name: until the garbage collector works, from: led, to: collected }
