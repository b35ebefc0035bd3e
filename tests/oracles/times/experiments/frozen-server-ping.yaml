title: A client gives up its connection to a frozen API server
description: |
  A client pings its connection 30 s after the last frame, and closes it 15 s later, which ends its watches. The manager's
  first such connection is that of its publisher of trust bundles, which has been quiet since the start. The wait has no setting.

  wherry lab run frozen-server-ping.yaml --official all --set before=2s,17s
parameters: { before: 2s }
cluster:
  kubeControllerManagerArg: [leader-elect=false]
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
  - wait: '{{before}}'
  - { fault: pause, target: apiserver, name: frozen }
  - until: { event: '^controller-manager.*: (Failed to watch|Warning. watch ended with error)', logged: true }
    within: 70s
    name: lost
expect:
  - { name: until the manager's watches end, from: frozen, to: lost }
