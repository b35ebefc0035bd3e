title: How long does a pod wait behind pods that fit nowhere?
description: |
  The scheduler writes the condition of each unschedulable pod before it takes the next one, and each write needs a token of its client.

  wherry lab run scheduler-requests.yaml --official all --set qps=20,4
parameters: { qps: 20 }
cluster:
  hollowNodes: 1
  kubeSchedulerArg: [leader-elect=false, 'kube-api-qps={{qps}}', kube-api-burst=20]
steps:
  - { fault: kill, target: scheduler, name: killed }
  - apply:
      - { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: high }, value: 1000, preemptionPolicy: Never }
  - wait: 1s
  - times: 80
    apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: unfit-$n }
        spec: { priorityClassName: high, nodeSelector: { disk: none }, containers: [{ name: c, image: 'app:1' }] }
  - times: 20
    apply:
      - { apiVersion: v1, kind: Pod, metadata: { name: fit-$n, labels: { app: fit } }, spec: { containers: [{ name: c, image: 'app:1' }] } }
  - { stop: killed, name: back }
  - { until: { object: pods/default/fit-1, contains: { spec: { nodeName: hollow-node-1 } } }, name: one }
  - { until: { pods: app=fit, ready: 20 }, name: all }
expect:
  - { name: until all that fit are ready, from: back, to: all }
