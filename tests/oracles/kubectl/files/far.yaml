---
{apiVersion: v1, kind: ConfigMap, metadata: {name: far, namespace: other, labels: {set: one}}}
