title: A database does not start in its new cluster
difficulty: easy
complaint: |
  We copied our manifests from the old cluster, where they work, to the namespace "orders". Here the pod of the Deployment
  "database" never starts. It must keep its data in the claim "data", because our backup job looks there.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: orders } }
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: data, namespace: orders }
        spec: { storageClassName: ssd, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: database, namespace: orders }
        spec:
          replicas: 1
          selector: { matchLabels: { app: database } }
          template:
            metadata: { labels: { app: database } }
            spec:
              containers: [{ name: database, image: "example/database:1", volumeMounts: [{ name: data, mountPath: /data }] }]
              volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  - until: { object: deployments/orders/database, contains: { status: { replicas: 1 } } }
check:
  - symptom: There is no Deployment "database" with one replica that keeps its data in the claim "data".
    steps:
      - assert:
          object: deployments/orders/database
          contains: { spec: { replicas: 1, template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: data } }] } } } }
      - run: >-
          get deployment database -n orders
          -o 'jsonpath={.spec.template.spec.volumes[?(@.persistentVolumeClaim.claimName=="data")].name}'
        saveAs: volume
      - run: >-
          get deployment database -n orders
          -o 'jsonpath={.spec.template.spec.containers[*].volumeMounts[?(@.mountPath=="/data")].name}'
        matches: '^{{volume}}$'
  - symptom: The database does not run, and the claim "data" has no volume.
    steps:
      - { until: { object: persistentvolumeclaims/orders/data, contains: { status: { phase: Bound } } }, within: 8s }
  - symptom: The claim "data" has a volume now, but the database is not ready.
    steps:
      - until: { object: deployments/orders/database, contains: { status: { updatedReplicas: 1, readyReplicas: 1 } } }
        within: 30s
hints:
  - Read the events in "wherry describe pods -n orders --show-events=true". What is the scheduler waiting for?
  - Describe the claim, and compare it with "wherry get storageclasses".
  - >-
    The claim names the StorageClass "ssd", which this cluster does not have. That field cannot be changed: create the class,
    or create the claim again with another one.
solution:
  cause: |
    The claim asked for the StorageClass "ssd", which existed only in the old cluster. No provisioner was responsible for it,
    so it stayed Pending, and the scheduler does not place a pod whose claim is unbound. The commands create that class with
    this cluster's provisioner. Creating the claim again with the class "standard", or a matching PersistentVolume, works too.
  commands:
    - >-
      echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ssd}, provisioner: wherry.io/local-path,
      volumeBindingMode: WaitForFirstConsumer}' | wherry apply -f -
    - wherry wait deployment/database -n orders --for 'jsonpath={.status.readyReplicas}=1' --timeout 2m
