apiVersion: oracle.example.com/v1
kind: Box
metadata: { name: full, labels: { app: web } }
spec:
  size: 3
  color: red
  weight: 1.5
  sealed: true
  port: http
  owner: a@example.com
  since: "2026-01-01T00:00:00Z"
  tags: [a, b]
  parts: [{ name: lid, count: 1 }, { name: bottom }]
  measures: { width: 10, height: 20 }
  anything: { a: [1, "two", { three: null }] }
  template: { apiVersion: v1, kind: ConfigMap, metadata: { name: inner }, data: { a: b } }
  either: { left: 1 }
---
apiVersion: oracle.example.com/v1
kind: Box
metadata: { name: least }
spec: { size: 1 }
