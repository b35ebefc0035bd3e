title: A node cannot be drained
difficulty: medium
complaint: |
  hollow-node-1 gets a new kernel tonight, but "drain hollow-node-1" never ends. Please get it drained. The other nodes
  follow next week, and their drains must just work. The team of the namespace "payments" insists that two of its pods
  serve at all times, and that its safeguards stay as they are.
setup:
  - run: cordon hollow-node-2 hollow-node-3
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: payments } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: payments, namespace: payments }
        spec:
          replicas: 2
          selector: { matchLabels: { app: payments } }
          template:
            metadata: { labels: { app: payments } }
            spec:
              containers: [{ name: payments, image: "example/payments:1" }]
  - until: { pods: app=payments, namespace: payments, ready: 2, onNode: hollow-node-1 }
  # Only now, so that the budget has never been short of pods.
  - apply:
      - apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: { name: payments, namespace: payments }
        spec: { minAvailable: 2, selector: { matchLabels: { app: payments } } }
  - until: { object: poddisruptionbudgets/payments/payments, contains: { status: { currentHealthy: 2 } } }
  # The check can then tell this budget from one that was created again.
  - { run: 'get poddisruptionbudget payments -n payments -o jsonpath={.metadata.uid}', saveAs: uid }
  - run: annotate namespace payments wherry.io/budget={{uid}}
  - run: uncordon hollow-node-2 hollow-node-3
check:
  - symptom: A safeguard of the payments team was changed or removed.
    steps:
      - assert:
          object: poddisruptionbudgets/payments/payments
          contains: { spec: { minAvailable: 2, selector: { matchLabels: { app: payments } } } }
  - symptom: For a while a safeguard of the payments team was changed or gone. That cannot be undone, so start the challenge again.
    steps:
      - { run: 'get namespace payments -o ''jsonpath={.metadata.annotations.wherry\.io/budget}''', saveAs: uid }
      - run: get poddisruptionbudget payments -n payments -o jsonpath={.metadata.uid}/{.metadata.generation}
        matches: '{{uid}}/1$'
  - symptom: hollow-node-1 is not drained.
    steps:
      - assert: { object: nodes/hollow-node-1, contains: { spec: { unschedulable: true } } }
  - symptom: hollow-node-1 takes no new pods, but it is not drained, since pods of the payments team still run there.
    steps:
      - assert: { pods: app, namespace: payments, ready: 0, onNode: hollow-node-1 }
  - symptom: hollow-node-1 is drained, but the Deployment "payments" is not available.
    steps:
      - until: { object: deployments/payments/payments, contains: { status: { conditions: [{ type: Available, status: "True" }] } } }
        within: 10s
  - symptom: hollow-node-1 is drained, but the drain of the next node would hang too.
    steps:
      - until:
          object: poddisruptionbudgets/payments/payments
          contains: { status: { conditions: [{ type: DisruptionAllowed, status: "True" }] } }
        within: 5s
      - assert:
          object: deployments/payments/payments
          contains: { spec: { template: { spec: { nodeName: null } } } }
      - run: get deployment payments -n payments -o jsonpath=[{.spec.template.spec.nodeSelector}]
        matches: ^(?!.*hostname)\[
  - symptom: hollow-node-1 is drained, but another node has been taken out of service too.
    steps:
      - assert: { object: nodes/hollow-node-2, contains: { spec: { unschedulable: null } } }
      - assert: { object: nodes/hollow-node-3, contains: { spec: { unschedulable: null } } }
  - symptom: For a while fewer than two pods of the payments team served. That cannot be undone, so start the challenge again.
    steps:
      - assert: { event: 'disruption-controller payments/payments: [01] of 2 are healthy', logged: false }
hints:
  - Run "wherry drain hollow-node-1 --timeout 10s" and read why it waits.
  - Look at ALLOWED DISRUPTIONS in "wherry get poddisruptionbudgets -A". How is that number computed?
  - The budget requires two pods, and there are exactly two. It must stay, but the number of replicas may change.
solution:
  cause: |
    A drain evicts pods, and the API server refuses an eviction that would violate a PodDisruptionBudget. With minAvailable 2
    and two replicas, none is ever allowed. With three replicas one pod can move at a time. Deleting the pods would bypass the
    budget, cause the outage that it is there to prevent, and leave the next drain stuck.
  commands:
    - wherry scale deployment payments -n payments --replicas 3
    - wherry drain hollow-node-1 --timeout 2m
