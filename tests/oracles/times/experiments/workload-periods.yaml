title: The periods of the autoscaler and of the controllers of endpoints
description: |
  One autoscaler raises its target to minReplicas, one scales down after its stabilization window, and one adds a pod in
  each period of its policy. Meanwhile an EndpointSlice and a mirrored one are deleted, and a Service loses its pod.

  wherry lab run workload-periods.yaml --official all --set period=15s,4s
parameters: { period: 15s }
cluster:
  hollowNodes: 1
  kubeControllerManagerArg:
    - horizontal-pod-autoscaler-sync-period={{period}}
    - horizontal-pod-autoscaler-downscale-stabilization=22s
    - endpoint-updates-batch-period={{period}}
    - endpointslice-updates-batch-period={{period}}
    - mirroring-endpointslice-updates-batch-period={{period}}
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
    within: 130s
  - until: { settled: default }
    within: 130s
  - wait: 2s
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: least }
        spec:
          selector: { matchLabels: { app: least } }
          template:
            metadata:
              labels: { app: least }
            spec:
              containers: [{ name: main, image: "wherry/echo:1", resources: { requests: { cpu: 100m } } }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: idle }
        spec:
          replicas: 3
          selector: { matchLabels: { app: idle } }
          template:
            metadata:
              labels: { app: idle }
              annotations: { hollow.wherry.io/usage-cpu: 1m }
            spec:
              containers: [{ name: main, image: "wherry/echo:1", resources: { requests: { cpu: 100m } } }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: busy }
        spec:
          selector: { matchLabels: { app: busy } }
          template:
            metadata:
              labels: { app: busy }
              annotations: { hollow.wherry.io/usage-cpu: 900m }
            spec:
              containers: [{ name: main, image: "wherry/echo:1", resources: { requests: { cpu: 100m } } }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: served }
        spec:
          selector: { matchLabels: { app: served } }
          template:
            metadata:
              labels: { app: served }
            spec:
              containers: [{ name: main, image: "wherry/echo:1" }]
      - { apiVersion: v1, kind: Service, metadata: { name: served }, spec: { selector: { app: served }, ports: [{ port: 80 }] } }
      - { apiVersion: v1, kind: Service, metadata: { name: manual }, spec: { ports: [{ port: 80 }] } }
      - { apiVersion: v1, kind: Endpoints, metadata: { name: manual }, subsets: [{ addresses: [{ ip: 192.0.2.1 }], ports: [{ port: 80 }] }] }
  - wait: 45s
    note: The pods have been ready for a whole sample of their CPU.
  - apply:
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: least }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: least }
          minReplicas: 2
          maxReplicas: 2
          metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: idle }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: idle }
          maxReplicas: 3
          metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: busy }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: busy }
          maxReplicas: 3
          metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
          behavior: { scaleUp: { policies: [{ type: Pods, value: 1, periodSeconds: 22 }] } }
    name: created
  - parallel:
      - - until: { object: deployments/default/least, contains: { spec: { replicas: 2 } } }
          within: 130s
          name: raised
        - run: >-
            patch hpa least -p '{"spec":{"minReplicas":3,"maxReplicas":3}}'
          name: changed
        - until: { object: deployments/default/least, contains: { spec: { replicas: 3 } } }
          within: 130s
          name: raised-again
      - - until: { object: deployments/default/idle, contains: { spec: { replicas: 1 } } }
          within: 130s
          name: lowered
      - - until: { object: deployments/default/busy, contains: { spec: { replicas: 2 } } }
          within: 130s
          name: first
        - until: { object: deployments/default/busy, contains: { spec: { replicas: 3 } } }
          within: 130s
          name: second
      - - run: >-
            delete endpointslices -l kubernetes.io/service-name=manual --wait=false
          name: mirror-deleted
        - wait: 300ms
        - until: { endpoints: default/manual, count: 1 }
          within: 130s
          name: mirrored
      - - run: >-
            delete endpointslices -l kubernetes.io/service-name=served --wait=false
          name: deleted
        - wait: 300ms
        - until: { endpoints: default/served, count: 1 }
          within: 130s
          name: restored
        - wait: '{{period}}'
        - wait: 1s
        - run: >-
            scale deployment served --replicas 0
          name: scaled
        - until: { endpoints: default/served, count: 0 }
          within: 130s
          name: slice
        - until: { object: endpoints/default/served, contains: { subsets: null } }
          within: 130s
          name: endpoints
expect:
  - { name: until a new autoscaler acts, from: created, to: raised }
  - { name: until a changed autoscaler acts, from: changed, to: raised-again }
  - { name: until the idle pods are removed, from: created, to: lowered }
  - { name: from one step of the policy to the next, from: first, to: second }
  - { name: until a mirrored slice is restored, from: mirror-deleted, to: mirrored }
  - { name: until a slice is restored, from: deleted, to: restored }
  - { name: until the slice lacks the pod, from: scaled, to: slice }
  - { name: until the Endpoints lack the pod, from: scaled, to: endpoints }
