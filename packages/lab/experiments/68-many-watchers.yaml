title: Watchers that receive nothing slow down a controller
summary: >-
  500 idle watchers slowed down the creation of pods, because Priority and Fairness charges each write for all watchers
  of its resource.
description: |
  Sending an event to many watchers is work, and API Priority and Fairness charges it to the write: one seat for 5 ms for
  each ten watchers of the resource. It cannot know which of them will match, so it counts them all. Here 500 clients watch
  pods with a label that none has, and the creation of pods has three seats. Each then holds its seat for 250 ms.

  With --mitigation free-watchers a write holds its seat only until its response.
steps:
  - apply:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: { name: lab-crowd }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
        subjects:
          - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-agents }
          - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lab-dashboards }
      - apiVersion: flowcontrol.apiserver.k8s.io/v1
        kind: PriorityLevelConfiguration
        metadata: { name: lab-pods }
        spec:
          type: Limited
          limited:
            nominalConcurrencyShares: 1
            borrowingLimitPercent: 0
            limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 100 } }
      - apiVersion: flowcontrol.apiserver.k8s.io/v1
        kind: FlowSchema
        metadata: { name: lab-pods }
        spec:
          matchingPrecedence: 50
          priorityLevelConfiguration: { name: lab-pods }
          rules:
            - subjects: [{ kind: Group, group: { name: "system:authenticated" } }]
              resourceRules: [{ verbs: [create], apiGroups: [""], resources: [pods], namespaces: ["*"] }]
  - until: { run: auth can-i watch pods --as lab-agents, matches: ^yes }
  - clients: 250
    request: &none /api/v1/pods?watch=true&labelSelector=lab=none
    user: lab-agents
    name: agents
    phase: fault
    note: 250 clients watch pods with a label that none has.
  - wait: 3s
  - clients: 250
    request: *none
    user: lab-dashboards
    name: dashboards
    phase: fault
    note: 250 more do the same.
  - wait: 5s
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: lab-many }
        spec:
          replicas: 90
          selector: { matchLabels: { app: lab-many } }
          template:
            metadata: { labels: { app: lab-many } }
            spec: { schedulerName: nobody, containers: [{ name: web, image: "wherry/echo:1" }] }
    name: applied
    phase: reaction
    note: A ReplicaSet is created.
  - until: { object: replicasets/default/lab-many, contains: { status: { replicas: 90 } } }
    within: 120s
    name: created
    phase: impact
    note: Only now does it have all its pods.
  - stop: agents
    phase: cleanup
  - stop: dashboards
  - delete: replicasets/lab-many
  - run: delete flowschema/lab-pods prioritylevelconfiguration/lab-pods clusterrolebinding/lab-crowd
  - until: { run: get pods -l app=lab-many, matches: No resources }
    within: 120s
expect:
  - name: until the 90 pods are created
    from: applied
    to: created
    atLeast: 6s
    upstream: a write occupies seats for some time after its response, by the number of watches that it will notify
    source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/
