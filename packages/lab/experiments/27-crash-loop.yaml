title: A container crashes, fails its probes, or runs out of memory
summary: >-
  Containers that exited, failed a liveness probe or ran out of memory were restarted, with growing pauses. One that
  failed only its readiness probe was left running, without traffic.
description: |
  When a container exits, the kubelet restarts it with exponential back-off: 10, 20, 40 seconds, up to five minutes.
  That protects the node and gives the container's dependencies time to recover. The back-off resets after ten minutes
  without a crash.

  A failed liveness probe or an exceeded memory limit also kills the container, with the same back-off. A failed
  readiness probe kills nothing: the pod only stops receiving traffic.
cluster: { nodes: 1 }
steps:
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-crash }
        spec: { containers: [{ name: crash, image: "wherry/echo:1", command: [/there/is/none] }] }
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-unready, labels: { app: lab-unready } }
        spec: { containers: [{ name: web, image: "wherry/echo:1", readinessProbe: { tcpSocket: { port: 1 }, periodSeconds: 1 } }] }
      - { apiVersion: v1, kind: Service, metadata: { name: lab-unready }, spec: { selector: { app: lab-unready }, ports: [{ port: 8080 }] } }
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-unhealthy }
        spec: { containers: [{ name: web, image: "wherry/echo:1", livenessProbe: { tcpSocket: { port: 1 }, periodSeconds: 1 } }] }
      - apiVersion: v1
        kind: Pod
        # A simulated node runs no script, and goes by the annotation.
        metadata: { name: lab-greedy, annotations: { hollow.wherry.io/usage-memory: 500M } }
        spec:
          containers:
            - name: web
              image: wherry/echo:1
              command: [/bin/node, -e, "for (const all = []; all.length < 500; ) all.push(Buffer.alloc(1e6, 1))"]
              resources: { limits: { memory: 64Mi } }
    phase: fault
    note: Four pods start. One crashes, two fail a probe, and one takes too much memory.
  - run: wait pod/lab-crash --for=jsonpath={.status.containerStatuses[0].restartCount}=1 --timeout=60s
    name: first
    phase: reaction
    note: The container that crashes has been restarted.
  - run: wait pod/lab-crash --for=jsonpath={.status.containerStatuses[0].restartCount}=2 --timeout=60s
    name: second
  - run: wait pod/lab-crash --for=jsonpath={.status.containerStatuses[0].restartCount}=3 --timeout=90s
    name: third
    phase: reaction
    note: It has been restarted twice more, each time after a longer pause.
  - run: get pod lab-unready
    matches: 0/1 +Running +0
    note: never restarted
  - until: { endpoints: default/lab-unready, count: 0 }
    phase: impact
    note: The pod that is not ready was never restarted, and is no endpoint of its Service.
  - until: { run: 'get pod lab-unhealthy -o jsonpath={..restartCount}', matches: '^[1-9]' }
  - until: { run: 'get pod lab-greedy -o jsonpath={..terminated.reason}', matches: OOMKilled }
  - run: delete pod/lab-crash pod/lab-unready service/lab-unready pod/lab-unhealthy pod/lab-greedy
    phase: cleanup
expect:
  - name: from the first restart to the second
    from: first
    to: second
    atLeast: 8s
    atMost: 35s
    upstream: 10 s, doubled at each restart
    source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
  - name: from the second restart to the third
    from: second
    to: third
    atLeast: 15s
    atMost: 65s
    upstream: 20 s, then 40 s, up to 300 s
    source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
