title: A kubelet renews its Lease, also after an outage
description: |
  The kubelet renews its Lease every 10 to 10.4 s, and creates it again if it is gone. After five failed updates
  it reads the Lease. A balancer without a backend resets that read, and the client sends it again each second.

  wherry lab run node-heartbeat.yaml --official all,kubelet --set outage=14s,36s
parameters: { outage: 14s }
cluster:
  failures: upstream
  apiservers: 2
  nodes: 1
steps:
  - { fault: kill, target: apiserver-2, name: alone }
  - delete: leases/kube-node-lease/node-1
  - { until: { object: leases/kube-node-lease/node-1, exists: true }, name: first }
  - delete: leases/kube-node-lease/node-1
  - { until: { object: leases/kube-node-lease/node-1, exists: true }, name: second }
  - delete: leases/kube-node-lease/node-1
  - { fault: kill, target: apiserver-1, name: killed }
  - wait: '{{outage}}'
  - stop: killed
  - { until: { object: leases/kube-node-lease/node-1, exists: true }, name: third }
expect:
  - { name: between two renewals, from: first, to: second }
  - { name: between the renewals around an outage, from: second, to: third }
