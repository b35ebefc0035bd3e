title: The only API server is restarted in order
summary: >-
  The only API server was restarted in order. Open watches kept the old process alive for so long that the scheduler and
  the controller-manager lost their Leases and exited.
description: |
  After SIGTERM an API server stops listening and waits for its requests. Nothing ends the watches among them, so the
  process stays for a minute, or until its supervisor kills it: a kubelet after 30 s, "wherry up" after 12 s. Only then can
  its successor start. That is longer than a leader may go without renewing its Lease, so changing one flag of a single
  API server also restarts the scheduler and the controller-manager.

  --shutdown-watch-termination-grace-period makes the server end its watches, and so does --mitigation quick-shutdown.
steps:
  - wait: [1s, 2s]
    name: before
  - run: up --kube-apiserver-arg shutdown-watch-termination-grace-period=2s
    phase: fault
    note: An operator changes a flag of the API server, which is stopped and started again.
  - until: { writes: acknowledged }
    name: back
  - until: { fact: scheduler exited }
  - until: { fact: controller-manager exited }
  - until: { fact: scheduler listed again }
    within: 120s
  - until: { fact: controller-manager listed again }
    within: 120s
  - run: up --kube-apiserver-arg shutdown-watch-termination-grace-period-
    phase: recovery
    note: The server that has the flag ends its watches, and exits by itself.
  - until: { writes: acknowledged }
expect:
  - name: longest time without an acknowledged write
    measure: writeGap
    from: before
    to: back
    atLeast: 10s
    upstream: without a grace period for watches, the server does not drain them
    source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
