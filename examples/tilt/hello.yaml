apiVersion: apps/v1
kind: Deployment
metadata:
  name: hello
spec:
  selector:
    matchLabels:
      app: hello
  template:
    metadata:
      labels:
        app: hello
    spec:
      # httpd ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      containers:
        - name: hello
          image: hello
          readinessProbe:
            tcpSocket:
              port: 8080
            periodSeconds: 2
