title: A pod is deleted
summary: >-
  Two pods were deleted. The Deployment's pod was replaced at once under a new name, because its ReplicaSet counted one
  too few. The other had no controller, and stayed gone.
description: |
  Nothing brings a deleted pod back. A ReplicaSet counts the pods that match its selector, and creates another when one
  is missing. That pod has a new name and a new address. A pod that has no controller is not replaced.
parameters:
  replicas: 2
assumesDefaults: true
cluster: { nodes: 2 }
steps:
  - run: create deployment lab-web --image wherry/echo:1 --replicas {{replicas}}
  - run: run lab-single --image wherry/echo:1
  - until: { pods: app=lab-web, ready: '{{replicas}}' }
    within: 90s
  - until: { pods: run=lab-single, ready: 1 }
    within: 90s
  - run: get pods -l app=lab-web -o name
    matches: pod/(\S+)
    saveAs: pod
  - wait: 3s
    phase: setup
    note: The Deployment lab-web has {{replicas}} pods, and lab-single was created by hand.
  - run: delete pod {{pod}} lab-single --wait=false
    name: deleted
    phase: fault
    note: A pod of the Deployment and the pod lab-single are deleted.
  - until: { run: get pods -l app=lab-web, matches: '(lab-web-[^\n]*\n){{{replicas}}}lab-web-' }
    name: created
    phase: reaction
    note: The ReplicaSet has created a pod with a new name, while the old one is still Terminating.
  - until: { run: get pods -l app=lab-web, matches: '^NAME.*(\nlab-web-\S+ +1/1 +Running .*){{{replicas}}}\n?$' }
    within: 90s
    phase: recovery
    note: The old pod is gone, and the Deployment has all its pods again.
  - run: get pod {{pod}}
    fails: true
    matches: NotFound
  - until: { object: pods/default/lab-single, exists: false }
  - assert: { object: pods/default/lab-single, exists: false }
    for: 10s
    phase: impact
    note: Nothing has replaced lab-single.
expect:
  - name: from the deletion until another pod exists
    from: deleted
    to: created
    atMost: 5s
    upstream: at once; a ReplicaSet does not count a pod that is terminating
    source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
