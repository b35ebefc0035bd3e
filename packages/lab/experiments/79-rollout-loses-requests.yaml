title: A rollout loses requests unless its pods have a preStop hook
summary: >-
  A rollout lost requests, because its old pods exited before the proxies had stopped sending to them. With a preStop
  hook that only sleeps, the next rollout lost none.
description: |
  A deleted pod gets SIGTERM at once, while the news that it is leaving still travels to each node's proxy. In a rollout
  the proxy has just written the rules for the new pod, and pauses for a second before it writes any more. A program that
  exits at SIGTERM, as this one does, is gone for that second while its share of the connections still arrives.

  A preStop hook that only sleeps keeps the pod serving until the rules have changed. The rollout that adds the hook
  still loses requests, since it ends the pods without it. The next one loses none.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-backend --image wherry/echo:1
  - run: expose deployment lab-backend --port 8080
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-front }
        spec:
          replicas: 3
          strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
          selector: { matchLabels: { app: lab-front } }
          template:
            metadata: { labels: { app: lab-front } }
            spec:
              containers:
                - name: front
                  image: wherry/client:1
                  args: ["http://lab-backend.default.svc.cluster.local.:8080"]
                  readinessProbe: { httpGet: { path: /, port: 8080 }, initialDelaySeconds: 3, periodSeconds: 1, timeoutSeconds: 5 }
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-front }
        spec: { type: NodePort, selector: { app: lab-front }, ports: [{ port: 8080 }] }
  - until: { pods: app=lab-front, ready: 3 }
    within: 120s
  - traffic: default/lab-front
    name: users
  - until: { traffic: users, is: succeeding }
  - run: >-
      patch deployment lab-front -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"front","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
    name: first
    phase: fault
    note: A rollout replaces three pods that have no preStop hook.
  - run: rollout status deployment/lab-front --timeout=120s
  - wait: 3s
    name: hooked
  - run: rollout restart deployment/lab-front
    name: second
    phase: recovery
    note: A second rollout replaces three pods that sleep for 5 s before they get SIGTERM.
  - run: rollout status deployment/lab-front --timeout=120s
  - wait: 7s
    name: done
  - stop: users
    phase: cleanup
  - run: delete deployment,service lab-front lab-backend
expect:
  - name: users' requests that fail without the hook
    measure: errorRate
    of: users
    from: first
    to: hooked
    atLeast: 1%
    upstream: nothing orders SIGTERM and the removal of the endpoint
    source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination-flow
  - name: users' requests that fail with the hook
    measure: errorRate
    of: users
    from: second
    to: done
    atMost: 1%
    upstream: SIGTERM comes when the hook has ended
    source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
