title: A pod that is ready at once waits ten seconds for its first probe
summary: >-
  A container would have passed its probe at once, and its pod was ready only a period later. The timer of a probe starts before the
  container does, and its first tick finds nothing to probe.
description: |
  The kubelet starts the timer of each probe when it has mounted the pod's volumes. At that first tick no container runs
  yet, so a startup or liveness probe first runs a whole period later. A startup probe with a long period therefore
  slows down every start, however quick the program is. Give it a short period and a high failureThreshold instead.
cluster: { nodes: 1 }
steps:
  - wait: 10s # an official kubelet that is younger than the period starts the timer at a random time
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-quick, labels: { app: lab-quick } }
        spec:
          containers:
            - { name: web, image: "wherry/echo:1", startupProbe: { exec: { command: [ls, /] }, periodSeconds: 10 } }
    name: created
    phase: fault
    note: A pod is created whose startup probe has a period of 10 s.
  - until: { object: pods/default/lab-quick, contains: { status: { phase: Running } } }
    phase: impact
    note: Its container runs, and no probe has asked it yet.
  - until: { pods: app=lab-quick, ready: 1 }
    name: ready
    phase: recovery
    note: The first probe has passed, and the pod is ready.
  - delete: pods/default/lab-quick
    phase: cleanup
expect:
  - name: until the pod is ready
    from: created
    to: ready
    atLeast: 9s
    atMost: 35s
    upstream: a probe runs at the ticks of a timer that starts with the pod
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/prober/worker.go
