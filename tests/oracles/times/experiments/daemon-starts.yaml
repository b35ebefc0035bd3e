title: How long does a daemon need to start?
description: |
  Each daemon is killed, and started again after a while. The scheduler and the controller-manager elect no leader, so they wait for no Lease.

  wherry lab run daemon-starts.yaml --official all --set away=1s,4s
parameters: { away: 1s }
cluster:
  hollowNodes: 1
  kubeSchedulerArg: [leader-elect=false]
  kubeControllerManagerArg: [leader-elect=false]
steps:
  - wait: 5s
  - { fault: kill, target: scheduler, name: scheduler-killed }
  - apply:
      - { apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { containers: [{ name: c, image: 'app:1' }] } }
  - wait: '{{away}}'
  - { stop: scheduler-killed, name: scheduler-back }
  - { until: { object: pods/default/a, contains: { spec: { nodeName: hollow-node-1 } } }, name: bound }
  - { fault: kill, target: controller-manager, name: manager-killed }
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: later } }
  - wait: '{{away}}'
  - { stop: manager-killed, name: manager-back }
  - { until: { object: serviceaccounts/later/default }, name: reconciled }
  - { fault: kill, target: apiserver, name: server-killed }
  - wait: '{{away}}'
  - { stop: server-killed, name: server-back }
  - { until: { writes: acknowledged }, name: written }
  - wait: 5s
  - { fault: kill, target: store, name: store-killed }
  - wait: '{{away}}'
  - { stop: store-killed, name: store-back }
  - { until: { writes: acknowledged }, name: stored }
expect:
  - { name: scheduler, from: scheduler-back, to: bound }
  - { name: controller-manager, from: manager-back, to: reconciled }
  - { name: API server, from: server-back, to: written }
  - { name: store, from: store-back, to: stored }
