title: A drain repeats refused evictions, and an eviction without a deletion is forgotten
description: |
  A node with three pods is drained. Their budget allows one eviction at a time, and a new pod takes a while to become
  ready. Another pod gets the condition DisruptionTarget, and its budget lists it as disrupted, but it is not deleted.

  wherry lab run disruption-waits.yaml --official all --set ready=1s,7s
parameters: { ready: 1s }
cluster:
  hollowNodes: 2
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
    within: 130s
  - until: { settled: default }
    within: 130s
  - wait: 2s
  - run: >-
      cordon hollow-node-2
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: spared, labels: { app: spared } }
        spec:
          schedulingGates: [{ name: example.com/never }]
          containers: [{ name: main, image: "wherry/echo:1" }]
      - { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: spared }, spec: { minAvailable: 0, selector: { matchLabels: { app: spared } } } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 3
          selector: { matchLabels: { app: web } }
          template:
            metadata:
              labels: { app: web }
              annotations: { hollow.wherry.io/ready-after: '{{ready}}' }
            spec:
              containers: [{ name: main, image: "wherry/echo:1", readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } }]
      - { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: web }, spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } } }
  - until: { object: poddisruptionbudgets/default/web, contains: { status: { disruptionsAllowed: 1 } } }
    within: 130s
  - run: >-
      uncordon hollow-node-2
    name: began
  - run: >-
      drain hollow-node-1
    name: drained
  - run: >-
      get pod spared -o jsonpath={.metadata.creationTimestamp}
    matches: \S+
    saveAs: created
  - run: >-
      patch pod spared --subresource status -p '{"status":{"conditions":[{"type":"DisruptionTarget","status":"True","lastTransitionTime":"{{created}}"}]}}'
  - run: >-
      patch pdb spared --subresource status --type merge -p '{"status":{"disruptedPods":{"spared":"{{created}}"}}}'
    name: marked
  - wait: 1s
  - parallel:
      - - until: { object: pods/default/spared, contains: { status: { conditions: [{ type: DisruptionTarget, status: 'False' }] } } }
          within: 130s
          name: withdrawn
      - - until: { object: poddisruptionbudgets/default/spared, contains: { status: { disruptedPods: null } } }
          within: 130s
          name: forgotten
expect:
  - { name: until the node is drained, from: began, to: drained }
  - { name: until the condition is withdrawn, from: marked, to: withdrawn }
  - { name: until the budget has forgotten the eviction, from: marked, to: forgotten }
