apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web, tier: front}
  annotations: {note: "<one> & two"}
  #finalizers: [example.com/a, example.com/b]
spec:
  replicas: 2
  #strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      initContainers:
      - {name: fetch, image: "fetch:1"}
      #init - {name: unpack, image: "unpack:1"}
      containers:
      - name: main
        image: web:1
        args: [a, b]
        env:
        #first - {name: FIRST, value: "1"}
        - {name: HOST, value: db}
        #middle - {name: MIDDLE, value: "2"}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        #last - {name: URL, value: $(HOST)}
        ports:
        - {containerPort: 8080, name: http}
        #udp - {containerPort: 8080, protocol: UDP}
        resources: {requests: {cpu: 0.1}}
      - {name: side, image: "side:1"}
      #third - {name: third, image: "third:1"}
      volumes:
      - {name: scratch, emptyDir: {}}
      #volume - {name: conf, configMap: {name: a}}
