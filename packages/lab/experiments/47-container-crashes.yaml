title: A container crashes at every start
summary: >-
  A container exited at every start. The kubelet restarted it in the same pod, with a pause that doubled each time. That
  pause is CrashLoopBackOff.
description: |
  The kubelet starts a container that has exited again, in the same pod and on the same node. The first restart is
  immediate, and then it waits 10 s, 20 s, 40 s and so on, up to five minutes. The pod still exists, so its ReplicaSet
  creates no other.
parameters:
  backOffMax: 5m # the kubelet's longest pause before a restart, from 1s; not for the official kubelet
assumesDefaults: true
cluster:
  nodes: 2
  kubeletArg: ['max-container-restart-period={{backOffMax}}']
steps:
  - run: create deployment lab-app --image wherry/client:1
    phase: fault
    note: The program needs a URL as its argument, and the Deployment gives it none.
  - until: { run: get pods -l app=lab-app -o name, matches: pod/ }
  - run: get pods -l app=lab-app -o name
    matches: pod/(\S+)
    saveAs: pod
  - run: wait pod/{{pod}} --for=jsonpath={.status.containerStatuses[0].restartCount}=1 --timeout=90s
    name: first
    phase: reaction
    note: The container has exited, and the kubelet has started it again.
  - run: wait pod/{{pod}} --for=jsonpath={.status.containerStatuses[0].restartCount}=2 --timeout=60s
    name: second
    phase: reaction
    note: The second restart has come after a back-off, by default of at least 10 s.
  - run: wait pod/{{pod}} --for=jsonpath={.status.containerStatuses[0].restartCount}=3 --timeout=90s
    name: third
    phase: reaction
    note: The third restart has come after a longer one, by default of at least 20 s.
  - until: { run: 'logs {{pod}}', matches: 'usage: client' }
  - run: get pods -l app=lab-app -o name
    matches: '^pod/\S+\n?$'
    phase: impact
    note: It is still the same pod on the same node, and there is no other.
expect:
  - name: from the first restart to the second
    from: first
    to: second
    atLeast: 8s
    atMost: 35s
    upstream: 10 s, doubled at each restart
    source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
  - name: from the second restart to the third
    from: second
    to: third
    atLeast: 15s
    atMost: 65s
    upstream: 20 s, then 40 s, up to 300 s
    source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
