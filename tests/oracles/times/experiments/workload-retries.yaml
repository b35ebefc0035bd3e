title: Controllers back off while their pods are refused or fail
description: |
  The ServiceAccount of four workloads is missing for a while. Each controller tries again after twice as long each time,
  so the pods come well after the account. Meanwhile five pods of another DaemonSet fail, and an EndpointSlice is deleted
  four times.

  wherry lab run workload-retries.yaml --official all --set missing=12s,45s
parameters: { missing: 12s }
cluster:
  hollowNodes: 1
steps:
  - until: { object: serviceaccounts/default/default, exists: true }
    within: 130s
  - until: { settled: default }
    within: 130s
  - wait: 2s
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: served }
        spec:
          selector: { matchLabels: { app: served } }
          template:
            metadata:
              labels: { app: served }
            spec:
              containers: [{ name: main, image: "wherry/echo:1" }]
      - { apiVersion: v1, kind: Service, metadata: { name: served }, spec: { selector: { app: served }, ports: [{ port: 80 }] } }
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: failing }
        spec:
          selector: { matchLabels: { app: failing } }
          template:
            metadata:
              labels: { app: failing }
            spec:
              schedulingGates: [{ name: example.com/never }]
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata:
              labels: { app: web }
            spec:
              serviceAccountName: late
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          selector: { matchLabels: { app: db } }
          template:
            metadata:
              labels: { app: db }
            spec:
              serviceAccountName: late
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: agent }
        spec:
          selector: { matchLabels: { app: agent } }
          template:
            metadata:
              labels: { app: agent }
            spec:
              serviceAccountName: late
              containers: [{ name: main, image: "wherry/echo:1" }]
      - apiVersion: batch/v1
        kind: Job
        metadata: { name: work }
        spec:
          template:
            metadata:
              labels: { app: work }
              annotations: { hollow.wherry.io/run-time: never }
            spec:
              restartPolicy: Never
              serviceAccountName: late
              containers: [{ name: main, image: "wherry/echo:1" }]
  - parallel:
      - - wait: '{{missing}}'
        - apply:
            - { apiVersion: v1, kind: ServiceAccount, metadata: { name: late } }
          name: allowed
        - until: { pods: app=work, ready: 1 }
          within: 130s
          name: work
        - until: { pods: app=web, ready: 1 }
          within: 130s
          name: web
        - until: { pods: app=db, ready: 1 }
          within: 130s
          name: db
        - until: { pods: app=agent, ready: 1 }
          within: 130s
          name: agent
      - - until: { object: daemonsets/default/failing, contains: { status: { currentNumberScheduled: 1 } } }
          within: 130s
        - wait: 200ms
        - run: >-
            get pods -l app=failing -o name
          matches: pod/(\S+)
          saveAs: first
        - run: >-
            patch pod {{first}} --subresource status --type merge -p '{"status":{"phase":"Failed"}}'
        - until: { run: 'get pods -l app=failing -o jsonpath={.items[*].status.phase}', matches: '^Pending' }
          within: 130s
        - wait: 200ms
        - run: >-
            get pods -l app=failing -o name
          matches: pod/(\S+)
          saveAs: second
        - run: >-
            patch pod {{second}} --subresource status --type merge -p '{"status":{"phase":"Failed"}}'
        - until: { run: 'get pods -l app=failing -o jsonpath={.items[*].status.phase}', matches: '^Pending' }
          within: 130s
        - wait: 200ms
        - run: >-
            get pods -l app=failing -o name
          matches: pod/(\S+)
          saveAs: third
        - run: >-
            patch pod {{third}} --subresource status --type merge -p '{"status":{"phase":"Failed"}}'
        - until: { run: 'get pods -l app=failing -o jsonpath={.items[*].status.phase}', matches: '^Pending' }
          within: 130s
        - wait: 200ms
        - run: >-
            get pods -l app=failing -o name
          matches: pod/(\S+)
          saveAs: fourth
        - run: >-
            patch pod {{fourth}} --subresource status --type merge -p '{"status":{"phase":"Failed"}}'
          name: failed-4
        - until: { run: 'get pods -l app=failing -o jsonpath={.items[*].status.phase}', matches: '^Pending' }
          within: 130s
          name: replaced-4
        - wait: 200ms
        - run: >-
            get pods -l app=failing -o name
          matches: pod/(\S+)
          saveAs: fifth
        - run: >-
            patch pod {{fifth}} --subresource status --type merge -p '{"status":{"phase":"Failed"}}'
          name: failed-5
        - until: { run: 'get pods -l app=failing -o jsonpath={.items[*].status.phase}', matches: '^Pending' }
          within: 130s
          name: replaced-5
      - - until: { endpoints: default/served, count: 1 }
          within: 130s
        - wait: 3s
        - run: >-
            delete endpointslices -l kubernetes.io/service-name=served --wait=false
          name: deleted
        - wait: 300ms
        - until: { endpoints: default/served, count: 1 }
          within: 130s
        - run: >-
            delete endpointslices -l kubernetes.io/service-name=served --wait=false
        - wait: 300ms
        - until: { endpoints: default/served, count: 1 }
          within: 130s
        - run: >-
            delete endpointslices -l kubernetes.io/service-name=served --wait=false
        - wait: 300ms
        - until: { endpoints: default/served, count: 1 }
          within: 130s
        - run: >-
            delete endpointslices -l kubernetes.io/service-name=served --wait=false
        - wait: 300ms
        - until: { endpoints: default/served, count: 1 }
          within: 130s
          name: restored
expect:
  - { name: until the Deployment has its pod, from: allowed, to: web }
  - { name: until the StatefulSet has its pod, from: allowed, to: db }
  - { name: until the DaemonSet has its pod, from: allowed, to: agent }
  - { name: until the Job has its pod, from: allowed, to: work }
  - { name: until the fourth failed pod is replaced, from: failed-4, to: replaced-4 }
  - { name: until the fifth failed pod is replaced, from: failed-5, to: replaced-5 }
  - { name: until the slice has been restored four times, from: deleted, to: restored }
