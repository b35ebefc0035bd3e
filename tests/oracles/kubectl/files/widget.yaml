apiVersion: example.com/v1
kind: Widget
metadata: {name: w, labels: {a: b}}
spec:
  size: 1
  parts: [{name: a}, {name: b}]
  nested: {one: 1, two: 2}
