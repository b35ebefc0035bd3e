apiVersion: v1
kind: Pod
metadata: {name: p, labels: {app: p}, annotations: {note: kept}}
spec:
  nodeName: node-a
  initContainers: [{name: init, image: init}, {name: proxy, image: proxy, restartPolicy: Always, ports: [{containerPort: 15000, name: mesh}]}]
  containers:
  - {name: main, image: web, args: [a], env: [{name: A, value: a}], ports: [{containerPort: 8080, name: http}], livenessProbe: {exec: {command: [ok]}}}
  - {name: shell, image: shell, stdin: true, tty: true}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z"}]}
