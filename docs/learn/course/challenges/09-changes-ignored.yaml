title: Every daemon is healthy, and changes have no effect
difficulty: hard
complaint: |
  I scaled the Deployment "video" in the namespace "video" from two pods to five. The command said "scaled", and then
  nothing happened: no pod, no event, no error. "wherry status" says that everything is healthy, and a colleague has
  already restarted things. It began after we moved the control plane to a new machine.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: video } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: video, namespace: video }
        spec:
          replicas: 2
          selector: { matchLabels: { app: video } }
          template:
            metadata: { labels: { app: video } }
            spec:
              containers: [{ name: video, image: "example/video:1" }]
  - until: { object: deployments/video/video, contains: { status: { readyReplicas: 2 } } }
  - run: daemon kill controller-manager-1
  - apply:
      - apiVersion: coordination.k8s.io/v1
        kind: Lease
        metadata: { name: kube-controller-manager, namespace: kube-system }
        spec: { holderIdentity: master-0_5b1f7c1e-8d0a-4c57-9a43-2f6e0d7b91c4, leaseDurationSeconds: 1500000000 }
  - run: up
  - run: scale deployment video -n video --replicas 5
check:
  - symptom: The Deployment "video" does not have five ready pods.
    steps:
      - assert: { object: deployments/video/video, contains: { spec: { replicas: 5 } } }
      - { until: { object: deployments/video/video, contains: { status: { readyReplicas: 5 } } }, within: 10s }
  - symptom: Deleted pods are not replaced.
    steps:
      - run: delete pods -n video -l app=video --wait=false
      - { until: { pods: app=video, namespace: video, ready: 5 }, within: 15s }
hints:
  - Which component turns a Deployment's replicas into pods? Healthy is not the same as working; read every column of "wherry status".
  - The controller-manager runs but does not lead. "wherry daemon logs controller-manager --tail 5" says what it is waiting for.
  - >-
    Compare the leaders' Leases in "wherry get leases -n kube-system -o yaml". Who holds the controller-manager's, and when does
    it expire?
solution:
  cause: |
    The Lease kube-controller-manager was still held by a process on the old machine, with a leaseDurationSeconds of 47 years.
    A candidate waits for the duration that is written in the Lease, not for its own, and a standby is healthy, so no restart
    and no health check helped. Once the Lease is deleted, the candidate creates it and leads. Do that only if the holder is
    certainly gone: otherwise there are two leaders until it fails to renew.
  commands:
    - wherry delete lease kube-controller-manager -n kube-system
    - wherry wait deployment/video -n video --for 'jsonpath={.status.readyReplicas}=5' --timeout 2m
