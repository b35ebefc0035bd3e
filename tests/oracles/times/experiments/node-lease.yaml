title: A kubelet renews its Lease, also after an outage
description: |
  The kubelet renews its Lease every 10 to 10.4 s, and creates it again if it is gone. While the API server
  refuses, it tries five times at once, and then backs off from 0.2 to 7 s.

  wherry lab run node-lease.yaml --official all,kubelet --set outage=22s,36s
parameters: { outage: 22s }
cluster:
  failures: upstream
  nodes: 1
steps:
  - delete: leases/kube-node-lease/node-1
  - { until: { object: leases/kube-node-lease/node-1, exists: true }, name: first }
  - delete: leases/kube-node-lease/node-1
  - { until: { object: leases/kube-node-lease/node-1, exists: true }, name: second }
  - delete: leases/kube-node-lease/node-1
  - { fault: kill, target: apiserver, name: killed }
  - wait: '{{outage}}'
  - stop: killed
  - { until: { object: leases/kube-node-lease/node-1, exists: true }, name: third }
expect:
  - { name: between two renewals, from: first, to: second }
  - { name: between the renewals around an outage, from: second, to: third }
