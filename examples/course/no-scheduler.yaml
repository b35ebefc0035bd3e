title: The scheduler is down
steps:
  - load: web.yaml
  - until: { pods: app=web, ready: 3 }
    phase: setup
  - fault: kill
    target: scheduler
    note: The scheduler is killed.
  - run: scale deployment web --replicas 5
    note: The Deployment is scaled to five replicas.
  - until: { object: deployments/default/web, contains: { status: { replicas: 5 } } }
  - assert: { pods: app=web, ready: 3 }
    for: 20s
    note: Five pods exist, and only three are ready.
