apiVersion: v1
kind: Node
metadata: {name: node-a, labels: {zone: a}}
spec: {taints: [{key: old, value: "1", effect: NoSchedule}, {key: old, effect: PreferNoSchedule}]}
status: {capacity: {cpu: "4", memory: 8Gi}, allocatable: {cpu: "2", memory: 4Gi}}
---
{apiVersion: v1, kind: Node, metadata: {name: node-b, labels: {zone: b}}}
