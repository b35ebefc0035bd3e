title: A healthy pod stays out of its Service until the kubelet's next sync
summary: >-
  A healthy pod was marked not ready from outside. It stayed so for seconds, because the kubelet compares statuses only
  every ten seconds.
description: |
  When a node is NotReady, the node controller sets the Ready condition of its pods to false. Here a patch does the same.
  The kubelet knows better, but nothing has changed on its side, so it writes nothing. Only its sync of all statuses,
  every ten seconds, finds the difference. A status whose write has failed waits for the same sync.

  So a node that comes back gets its traffic up to ten seconds after it is Ready.
cluster: { nodes: 1 }
steps:
  - run: run lab-web --image wherry/echo:1 --labels app=lab-web
  - run: expose pod lab-web --port 8080
  - until: { endpoints: default/lab-web, count: 1 }
    within: 90s
  - wait: 3s
  - run: &overwrite >-
      patch pod lab-web --subresource status -p '{"status":{"conditions":[{"type":"Ready","status":"False"}]}}'
  - until: { pods: app=lab-web, ready: 1 }
    note: the kubelet has just synced, so its next sync is ten seconds away
  - run: *overwrite
    name: overwritten
    phase: fault
    note: The pod's Ready condition is set to false again.
  - until: { pods: app=lab-web, ready: 1 }
    name: restored
    phase: recovery
    note: The kubelet has restored the condition.
  - until: { endpoints: default/lab-web, count: 1 }
  - run: delete pod,service lab-web
    phase: cleanup
expect:
  - name: until the pod is ready again
    from: overwritten
    to: restored
    atLeast: 2s
    atMost: 15s
    upstream: at the next sync of all statuses, every 10 s
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/status/status_manager.go
