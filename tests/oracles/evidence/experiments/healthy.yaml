title: Nothing fails
cluster: { stores: 3, nodes: 1, controllerManagers: 2, schedulers: 2 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 2
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - { name: web, image: "wherry/echo:1", readinessProbe: { exec: { command: [node, -v] }, timeoutSeconds: 30 } }
  - run: expose deployment web --port 80 --target-port 8080
  - until: { pods: app=web, ready: 2 }
    within: 300s
  - run: scale deployment web --replicas 1
  - run: create namespace passing
  - run: delete namespace passing --wait=false
  - wait: 70s
