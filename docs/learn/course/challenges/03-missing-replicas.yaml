title: A Deployment has two of its four pods
difficulty: easy
complaint: |
  The Deployment "search" in the namespace "search" should have four pods and has two. The others are not Pending or
  crashing, they do not exist. Only "search" matters to us. Whatever the platform team has set up in the namespace must
  stay as it is.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: search } }
      - apiVersion: v1
        kind: ResourceQuota
        metadata: { name: platform, namespace: search, labels: { owner: platform-team } }
        spec: { hard: { requests.cpu: "2" } }
  - until: { object: resourcequotas/search/platform, contains: { status: { used: { requests.cpu: "0" } } } }
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: load-test, namespace: search }
        spec:
          replicas: 2
          selector: { matchLabels: { app: load-test } }
          template:
            metadata: { labels: { app: load-test } }
            spec:
              containers: [{ name: load-test, image: "example/load-test:1", resources: { requests: { cpu: 500m } } }]
  - until: { pods: app=load-test, namespace: search, ready: 2 }
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: search, namespace: search }
        spec:
          replicas: 4
          selector: { matchLabels: { app: search } }
          template:
            metadata: { labels: { app: search } }
            spec:
              containers: [{ name: search, image: "example/search:1", resources: { requests: { cpu: 400m } } }]
  - until: { pods: app=search, namespace: search, ready: 2 }
check:
  - symptom: Something that the platform team set up was changed or removed.
    steps:
      - assert:
          object: resourcequotas/search/platform
          contains: { metadata: { labels: { owner: platform-team } } }
      - run: get resourcequota platform -n search -o jsonpath={.spec}
        matches: '^\{"hard":\{"requests.cpu":"2"\}\}$'
  - symptom: The Deployment "search" does not have four ready pods.
    steps:
      - assert: { object: deployments/search/search, contains: { spec: { replicas: 4 } } }
      # Any change ends the ReplicaSet controller's back-off, which grows to 1,000 seconds.
      - run: annotate replicasets --all -n search --overwrite wherry.io/checked={{now}}
      - until: { object: deployments/search/search, contains: { status: { updatedReplicas: 4, readyReplicas: 4 } } }
        within: 8s
  - symptom: Pods of "search" go missing again when they are replaced.
    steps:
      - run: delete pods -n search -l app=search --timeout 30s
      - { until: { pods: app=search, namespace: search, ready: 4 }, within: 15s }
hints:
  - A Deployment does not create pods; its ReplicaSet does. Look at the ReplicaSet's events, or at "wherry events -n search".
  - The API server refuses the pods. "wherry describe resourcequota -n search" shows how much is allowed and how much is used. What uses it?
  - The Deployment "load-test" takes half of the namespace's CPU quota, and nobody needs it.
solution:
  cause: |
    The ResourceQuota allows requests of 2 CPUs. A forgotten load test held 1, which left room for two pods of 400m. Quota is
    enforced at admission, so the other pods were never created, and the error is an event of the ReplicaSet. Its controller
    retries with a back-off of up to 1,000 seconds; any change of the ReplicaSet makes it try at once. Lower requests would
    fit too.
  commands:
    - wherry delete deployment load-test -n search --cascade foreground
    - wherry annotate replicasets -n search -l app=search --overwrite retry=1
    - wherry wait deployment/search -n search --for 'jsonpath={.status.readyReplicas}=4' --timeout 2m
