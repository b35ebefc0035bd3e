# The Ingress and Gateway controller. It has the ports 80 and 443 of its node, and two NodePorts.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ingress
  namespace: kube-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ingress
  namespace: kube-system
  labels:
    k8s-app: ingress
spec:
  replicas: 1
  # Two pods would each write the address of their own node to the status of the Ingresses.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      k8s-app: ingress
  template:
    metadata:
      labels:
        k8s-app: ingress
    spec:
      serviceAccountName: ingress
      priorityClassName: system-cluster-critical
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: Exists
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
      containers:
        - name: ingress
          image: localhost/wherry/ingress:1
          args:
            - --publish-status-address=$(NODE_IP)
            # Most exercises name this class. It is left to ingress-nginx once that is installed.
            - --undefined-classes=nginx
            - --healthz-bind-address=0.0.0.0:10254
          env:
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          ports:
            - name: http
              containerPort: 80
              hostPort: 80
            - name: https
              containerPort: 443
              hostPort: 443
          readinessProbe:
            httpGet:
              path: /readyz
              port: 10254
            periodSeconds: 5
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            seccompProfile:
              type: RuntimeDefault
            capabilities:
              drop: [ALL]
---
apiVersion: v1
kind: Service
metadata:
  name: ingress
  namespace: kube-system
  labels:
    k8s-app: ingress
spec:
  type: NodePort
  selector:
    k8s-app: ingress
  ports:
    - name: http
      port: 80
      targetPort: http
    - name: https
      port: 443
      targetPort: https
