apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    metadata: {labels: {job: nightly}, annotations: {note: kept}}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: job}]}}}
