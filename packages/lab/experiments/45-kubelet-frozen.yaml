title: A node's kubelet and proxy freeze while its containers keep running
summary: >-
  A node's kubelet froze while its containers ran on. Its pods were evicted but stayed Terminating, because only the
  kubelet can confirm their end. So the StatefulSet's pod never ran twice.
description: |
  The node stops renewing its Lease and its pods are evicted, but their containers still run and still get requests.
  An evicted pod stays Terminating until its kubelet confirms that it has stopped, so the StatefulSet does not start a
  second pod with the same name.

  With --bug force-delete-pods, as with kubectl delete --force, nothing waits for the kubelet. The StatefulSet's pod
  then runs twice, and a pod that no longer exists in the API answers requests.
cluster: { nodes: 2 }
steps:
  - run: cordon node-2
    note: so that both pods start on node-1
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-web, labels: { app: lab-web, lab: frozen } }
        spec: &pod
          terminationGracePeriodSeconds: 600
          # By default a pod stays on an unreachable node for 300 s.
          tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }]
          containers: [{ name: app, image: "wherry/echo:1" }]
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-web }
        spec: { type: NodePort, selector: { app: lab-web }, ports: [{ port: 8080 }] }
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: lab-db }
        spec:
          serviceName: lab-db
          selector: { matchLabels: { app: lab-db } }
          template:
            metadata: { labels: { app: lab-db, lab: frozen } }
            spec: *pod
  - until: { pods: lab=frozen, ready: 2, onNode: node-1 }
    within: 90s
  - run: uncordon node-2
  - traffic: default/lab-web
    name: users
  - until: { traffic: users, is: succeeding }
  - fault: pause
    target: node-1
    for: 15m
    name: frozen
  - until: { node: node-1, ready: false }
    within: { upstream: 80s, fast: 30s }
    name: noticed
  - until: { run: get pods -l app=lab-db -o wide, matches: 'Terminating .* node-1|Running .* node-2' }
    within: 90s
    note: the pod is evicted
  - wait: 25s
    note: the pod garbage collector checks every 20 s, and must leave the pod alone
  - stop: users
  - stop: frozen
    note: the kubelet stops the evicted pods
  - until: { pods: app=lab-db, ready: 1 }
    within: 180s
    phase: recovery
    note: The StatefulSet's pod has been replaced.
  - delete: statefulsets/lab-db
    phase: cleanup
  - delete: services/lab-web
