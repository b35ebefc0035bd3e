title: No pod starts after the maintenance
difficulty: easy
complaint: |
  I deployed "web" this morning, after the nodes' maintenance, and none of its three pods starts. All nodes should take pods again.
setup:
  - run: cordon hollow-node-1 hollow-node-2 hollow-node-3
  - run: apply -f web.yaml
check:
  - symptom: The Deployment "web" does not have three ready pods.
    steps:
      - { until: { pods: app=web, ready: 3 }, within: 20s }
  - symptom: The pods run, but a node still takes no new ones.
    steps:
      - { run: get nodes --field-selector spec.unschedulable=true, matches: No resources }
hints:
  - Ask the scheduler why, with "kubectl describe pods".
  - Look at the column STATUS of "kubectl get nodes".
solution:
  cause: The nodes were cordoned for the maintenance, and the scheduler gives a cordoned node no pods.
  commands:
    - kubectl uncordon hollow-node-1 hollow-node-2 hollow-node-3
