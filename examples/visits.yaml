# Two persistent counters: each has its own volume, which outlives its pod.
#   wherry apply -f examples/visits.yaml
#   wherry exec visits-0 -- /bin/node -e "fetch('http://localhost:8080').then(async (a) => console.log(await a.text()))"
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: visits
spec:
  serviceName: visits
  replicas: 2
  selector:
    matchLabels:
      app: visits
  template:
    metadata:
      labels:
        app: visits
    spec:
      containers:
        - name: visits
          image: wherry/echo:1
          command:
            - /bin/node
            - --eval
            - |
              const { readFileSync, writeFileSync } = require('node:fs');
              const file = '/data/visits';
              const read = () => { try { return Number(readFileSync(file, 'utf8')); } catch { return 0; } };
              process.on('SIGTERM', () => process.exit(0));
              require('node:http').createServer((_, response) => {
                const visits = read() + 1;
                writeFileSync(file, String(visits));
                response.end(`visit ${visits}\n`);
              }).listen(8080);
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            tcpSocket:
              port: http
            periodSeconds: 2
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Mi
---
apiVersion: v1
kind: Service
metadata:
  name: visits
spec:
  clusterIP: None
  selector:
    app: visits
  ports:
    - name: http
      port: 8080
