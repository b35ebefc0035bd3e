title: A pod is created while the scheduler is cut off
description: |
  The API server's kernel repeats the watch event, and the scheduler's kernel the renewal of its Lease, each time after twice
  as long. The pod is bound when both have got through. The Lease is long, so that the scheduler outlives the cut.

  wherry lab run tcp-scheduler-cut.yaml --official all --set outage=9s,17s --seeds 2
parameters: { outage: 9s }
cluster:
  hollowNodes: 1
  kubeSchedulerArg: [leader-elect-lease-duration=90s, leader-elect-renew-deadline=80s]
steps:
  - until: { leader: scheduler }
  - until: { object: serviceaccounts/default/default, exists: true }
  - wait: [2s, 4s]
  - { fault: partition, target: [scheduler, apiserver], name: cut }
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: late, namespace: default }
        spec: { containers: [{ name: app, image: wherry/echo:1 }] }
  - wait: '{{outage}}'
  - { stop: cut, name: healed }
  - { until: { object: pods/default/late, contains: { spec: { nodeName: hollow-node-1 } } }, name: bound }
expect:
  - { name: from the cut until the pod is bound, from: cut, to: bound }
