title: A pod writes more than its volume may hold
cluster: { nodes: 1 }
steps:
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: writer }
        spec:
          volumes: [{ name: scratch, emptyDir: { sizeLimit: 1Mi } }]
          containers:
            - name: writer
              image: wherry/echo:1
              command: [node, -e, "fs.writeFileSync('/scratch/file', Buffer.alloc(3e6, 1)); setInterval(Date, 1000)"]
              volumeMounts: [{ name: scratch, mountPath: /scratch }]
  - wait: 150s
  - until: { run: "get pod writer -o jsonpath={.status.reason}", matches: Evicted }
    within: 300s
