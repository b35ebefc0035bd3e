# One pod for each rule of drain.
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1"}]}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: owned, labels: {kind: owned}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}]}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: bare, labels: {kind: bare}}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: daemon, labels: {kind: daemon}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: u, controller: true}]}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: orphan, labels: {kind: orphan}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: gone, uid: u, controller: true}]}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: storage, labels: {kind: storage}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}]}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}], volumes: [{name: v, emptyDir: {}}]}
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: done, labels: {kind: done}}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Succeeded}
---
apiVersion: v1
kind: Pod
metadata: {name: mirror, labels: {kind: mirror}, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: node-a, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: elsewhere, labels: {kind: elsewhere}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}]}
spec: {nodeName: node-b, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
status: {phase: Running}
