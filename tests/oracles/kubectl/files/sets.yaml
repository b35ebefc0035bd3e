apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web}
spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:2"}]}}}
status: {observedGeneration: 1, desiredNumberScheduled: 2, updatedNumberScheduled: 1}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: daemonset-1, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, controller: true}]}
revision: 1
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: main, image: "web:1", imagePullPolicy: IfNotPresent, resources: {}, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File}]
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: daemonset-2, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, controller: true}]}
revision: 2
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: main, image: "web:2", imagePullPolicy: IfNotPresent, resources: {}, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File}]
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:2"}]}}}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, updatedReplicas: 1, currentRevision: a, updateRevision: b}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: statefulset-1, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, controller: true}]}
revision: 1
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: main, image: "web:1", imagePullPolicy: IfNotPresent, resources: {}, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File}]
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: statefulset-2, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, controller: true}]}
revision: 2
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: main, image: "web:2", imagePullPolicy: IfNotPresent, resources: {}, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File}]
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
