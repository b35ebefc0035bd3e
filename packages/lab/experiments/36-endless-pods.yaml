title: A corrupt label in the store creates pods without limit
summary: >-
  A label in a ReplicaSet's template was corrupted. The controller did not recognize the pods that it created, and so
  kept creating more.
description: |
  The API server rejects a ReplicaSet whose template does not match its selector. But a bug or a memory error can
  corrupt the label after validation. The controller then creates a pod, does not count it as its own, and creates more,
  doubling each batch. Every component works as designed while the cluster fills up. A ResourceQuota stops it, and so
  does deleting the ReplicaSet.
steps:
  - apply:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: lab-endless }
        spec:
          replicas: 1
          selector: { matchLabels: { app: lab-endless } }
          template:
            metadata: { labels: { app: lab-endless } }
            spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
  - until: { run: get pods -l app=lab-endless -o name, matches: pod/lab-endless }
  - fault: corrupt-field
    target: apiserver
    field: replicasets/default/lab-endless:spec.template.metadata.labels.app=lab-endlesz
    for: 60s
    name: wrong
  - run: scale replicaset lab-endless --replicas 2
    name: asked
    phase: reaction
    note: The ReplicaSet is scaled up by one pod.
  - until: { run: get pods -l app=lab-endlesz -o name, matches: '(pod/\S+\s+){30}' }
    name: drowned
    phase: impact
    note: Pods with the wrong label pile up.
  - stop: wrong
  - run: delete replicaset lab-endless
    phase: recovery
    note: An operator deletes the ReplicaSet.
  - run: delete pods -l app=lab-endlesz --wait=false
    phase: cleanup
expect:
  - name: from one pod more to thirty
    from: asked
    to: drowned
    atMost: 60s
    upstream: as fast as the controller's request limit allows, which is 30 at once and then 20 a second
    source: https://arxiv.org/abs/2404.11169
