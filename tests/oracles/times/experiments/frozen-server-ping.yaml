title: A client leaves a frozen API server
description: |
  A client pings its connection 30 s after the last frame, and closes it 15 s later. Its informers then back off, and
  list on the other server. The manager hears of the background writes until the freeze, whenever that is.

  wherry lab run frozen-server-ping.yaml --official all --set before=5s,20s
parameters: { before: 5s }
cluster:
  failures: upstream
  apiservers: 2
  kubeControllerManagerArg: [leader-elect=false]
steps:
  - { fault: kill, target: apiserver-2, name: alone }
  - { fault: kill, target: controller-manager, name: restarted }
  - stop: restarted
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: before } }
  - until: { object: serviceaccounts/before/default, exists: true }
    note: the manager is connected to apiserver-1
  - stop: alone
  - wait: '{{before}}'
  - { fault: pause, target: apiserver-1, name: frozen }
  - { until: { fact: controller-manager listed again, since: frozen }, within: 2m, name: listed }
expect:
  - { name: until the manager lists on the other server, from: frozen, to: listed }
