apiVersion: example.com/v1
kind: Widget
metadata: { name: a, finalizers: [example.com/keep] }
