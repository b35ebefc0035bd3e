title: A kubelet's restart kills a pod, and brings back a deleted Node
summary: >-
  A node lost a label, and nothing happened until its kubelet restarted and killed the pod that selected it. A kubelet
  admits its pods again, and registers its Node, only at its start.
description: |
  A nodeSelector is checked when a pod is scheduled, and again when a kubelet admits the pod. Removing the label does
  nothing to a pod that runs. But a kubelet that starts admits all its pods again, so the pod is killed at the next
  restart, which may be weeks after the change. Pods that still fit keep their containers.

  A kubelet also registers its Node only at its start. If the Node is deleted, the machine stays out of the cluster.
cluster: { nodes: 1 }
steps:
  - run: label node node-1 lab-disk=ssd
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-picky, labels: { lab: restart } }
        spec: { nodeSelector: { lab-disk: ssd }, containers: [{ name: web, image: "wherry/echo:1" }] }
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-plain, labels: { lab: restart } }
        spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
  - until: { pods: lab=restart, ready: 2 }
    within: 90s
  - run: label node node-1 lab-disk-
    phase: fault
    note: The node loses the label that one of its pods selects.
  - assert: { pods: lab=restart, ready: 2 }
    for: 5s
  - fault: kill
    target: kubelet
    for: 1m
    name: killed
    phase: fault
    note: The kubelet is restarted.
  - stop: killed
    name: restarted
  - until: { run: get events --field-selector reason=NodeAffinity, matches: lab-picky }
  # Upstream's kubelet ends with Failed, or with the phase that the container's exit code gives.
  - until: { run: "get pod lab-picky -o jsonpath={.status.phase}", matches: Failed|Succeeded }
    name: rejected
    phase: impact
    note: The restarted kubelet has rejected the pod, and stopped its container.
  - until: { object: pods/default/lab-plain, contains: { status: { containerStatuses: [{ ready: true, restartCount: 0 }] } } }
    note: the other pod keeps its container
  - run: delete pods -l lab=restart

  - delete: nodes/node-1
    phase: fault
    note: An operator deletes the Node while its kubelet runs.
  - assert: { object: nodes/node-1, exists: false }
    for: 25s # longer than two of the kubelet's status updates
    phase: impact
    note: The kubelet runs, and does not register again.
  - fault: kill
    target: kubelet
    for: 1m
    name: stopped
    phase: recovery
    note: The kubelet is restarted again.
  - stop: stopped
    name: started
  - until: { node: node-1, ready: true }
    name: registered
    phase: recovery
    note: A restart of the kubelet has brought the Node back.
expect:
  - name: from the restart until the pod has ended
    from: restarted
    to: rejected
    atMost: 45s
    upstream: a kubelet admits every pod that it sees for the first time
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet.go
  - name: from the second restart until the Node is Ready
    from: started
    to: registered
    atMost: 45s
    upstream: a kubelet registers once, at its start
    source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_node_status.go
