title: One field is wrong in a label, a selector or an owner
summary: >-
  Three single fields were made wrong. Pods without their label were replaced and kept running, a Service with a wrong
  selector lost its endpoints, and a pod with a wrong owner was deleted.
description: |
  Controllers select their pods by label. Without the label the pods keep running but have no owner, so the ReplicaSet
  creates replacements. The old pods get no traffic and no updates, and stay until they are deleted. This is also a way
  to take a pod out of service for debugging.

  A typo in a Service's selector leaves it without endpoints although all pods are healthy. A wrong ownerReference makes
  the garbage collector delete a healthy pod. (A wrong label in a template creates pods without limit: see the
  experiment endless-pods.)
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-label --image wherry/echo:1 --replicas 2
  - until: { pods: app=lab-label, ready: 2 }
    within: 90s
  - run: label pods -l app=lab-label app=nobody --overwrite
    name: changed
    phase: fault
    note: Two pods lose the label by which their ReplicaSet selects them.
  - until: { pods: app=lab-label, ready: 2 }
    name: replaced
  - assert: { pods: app=nobody, ready: 2 }
    for: 5s
    phase: impact
    note: They have been replaced, and nothing deletes the old pods.
  - run: expose deployment lab-label --type NodePort --port 80 --target-port 8080
  - traffic: default/lab-label
    name: users
  - until: { traffic: users, is: succeeding }
  - run: >-
      patch service lab-label -p '{"spec":{"selector":{"app":"lab-labek"}}}'
    name: misspelt
    phase: fault
    note: The Service's selector gets a typo.
  - until: { endpoints: default/lab-label, count: 0 }
  - until: { traffic: users, is: failing }
    name: unreachable
    phase: impact
    note: The Service has no endpoints, and requests fail.
  - run: get pods -l app=nobody -o name
    matches: pod/(\S+)
    saveAs: pod
  - run: >-
      patch pod {{pod}} --type merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"lab-label","uid":"0"}]}}'
    phase: fault
    note: A pod gets an owner that does not exist.
  - until: { pods: app=nobody, ready: 1 }
    phase: impact
    note: The garbage collector has deleted that pod.
  - stop: users
    phase: cleanup
  - run: delete deployment,service lab-label
  - run: delete pods -l app=nobody
expect:
  - name: until the Deployment has two pods again
    from: changed
    to: replaced
    atMost: 45s
    upstream: at once; released pods are replaced
    source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#isolating-pods-from-a-replicaset
  - name: from a wrong selector until requests fail
    from: misspelt
    to: unreachable
    atMost: 10s
    upstream: endpoints follow the selector at once
    source: https://kubernetes.io/docs/concepts/services-networking/service/
