title: A kubelet starts again
description: |
  A kubelet keeps its back-offs in memory, so its restart ends them. It reads its pods a second after its Node, and reports
  a Node that was marked as lost as soon as it can.

  wherry lab run kubelet-restart.yaml --official all,kubelet --set down=3s,25s
parameters: { down: 3s }
cluster: { nodes: 1, kubeControllerManagerArg: [node-monitor-grace-period=15s] }
steps:
  - wait: 5s
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: crashing, labels: { app: crashing } }
        spec:
          containers: [{ name: main, image: 'wherry/echo:1', command: [sh, -c, 'sleep 2; exit 1'] }]
    name: crashing-created
  - until: { object: pods/default/crashing, contains: { status: { containerStatuses: [{ restartCount: 3 }] } } }
    name: third
    within: 90s
  - wait: 4s
  - fault: kill
    target: kubelet
    name: killed
  - run: run waiting --image wherry/echo:1 --overrides '{"spec":{"nodeName":"node-1"}}'
  - wait: '{{down}}'
  - stop: killed
    name: started
  - parallel:
      - until: { node: node-1, ready: true }
        name: node-ready
      - until: { pods: run=waiting, ready: 1 }
        name: pod-ready
      - until: { object: pods/default/crashing, contains: { status: { containerStatuses: [{ restartCount: 4 }] } } }
        name: fourth
expect:
  - { name: until the node is Ready, from: started, to: node-ready }
  - { name: until a pod runs that was created meanwhile, from: started, to: pod-ready }
  - { name: until a container in a back-off of 40 s is restarted, from: started, to: fourth }
