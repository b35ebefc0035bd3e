# Pods of one Deployment in all states. The label "state" lets a case remove some.
apiVersion: v1
kind: Pod
metadata: {name: a-pending, labels: {app: web, state: pending}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Pending}
---
apiVersion: v1
kind: Pod
metadata: {name: b-failed, labels: {app: web, state: failed}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Failed}
---
apiVersion: v1
kind: Pod
metadata: {name: c-crashing, labels: {app: web, state: running}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Running, containerStatuses: [{name: main, image: web, imageID: web, ready: false, restartCount: 5}]}
---
apiVersion: v1
kind: Pod
metadata: {name: d-starting, labels: {app: web, state: running}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Running, containerStatuses: [{name: main, image: web, imageID: web, ready: false, restartCount: 0}]}
---
apiVersion: v1
kind: Pod
metadata: {name: e-young, labels: {app: web, state: ready}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2020-01-03T00:00:00Z"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: f-old, labels: {app: web, state: ready}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: g-middle, labels: {app: web, state: ready}}
spec: {nodeName: node-a, containers: [{name: main, image: web, ports: [{containerPort: 8080, name: http}]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2020-01-02T00:00:00Z"}]}
