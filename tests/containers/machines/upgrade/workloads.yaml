# What must come through the upgrade unchanged. The traffic goes to the DaemonSet, whose pods a drain leaves alone.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels: { app: agent }
  template:
    metadata:
      labels: { app: agent }
    spec:
      tolerations:
        - operator: Exists
      initContainers:
        - name: prepare
          image: wherry/echo:1
          command: [sh, -c, "echo prepared >>/scratch/runs"]
          volumeMounts:
            - { name: scratch, mountPath: /scratch }
      containers:
        - name: echo
          image: wherry/echo:1
          resources:
            requests: { cpu: 50m }
          volumeMounts:
            - { name: scratch, mountPath: /scratch }
            - { name: settings, mountPath: /settings }
      volumes:
        - name: scratch
          emptyDir: { medium: Memory }
        - name: settings
          secret: { secretName: settings }
---
apiVersion: v1
kind: Service
metadata:
  name: agent
spec:
  type: NodePort
  selector: { app: agent }
  ports:
    - { port: 80, targetPort: 8080, nodePort: 30080 }
---
apiVersion: v1
kind: Secret
metadata:
  name: settings
stringData:
  password: before
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      tolerations:
        - key: node-role.kubernetes.io/control-plane
      containers:
        - name: echo
          image: wherry/echo:1
          readinessProbe:
            httpGet: { path: /healthz, port: 8080 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  selector:
    matchLabels: { app: db }
  template:
    metadata:
      labels: { app: db }
    spec:
      tolerations:
        - key: node-role.kubernetes.io/control-plane
      containers:
        - name: echo
          image: wherry/echo:1
