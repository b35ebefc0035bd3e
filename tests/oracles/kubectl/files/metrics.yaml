---
{apiVersion: metrics.k8s.io/v1beta1, kind: NodeMetrics, metadata: {name: node-a, labels: {zone: a}}, usage: {cpu: 500m, memory: 1Gi}}
---
{apiVersion: metrics.k8s.io/v1beta1, kind: PodMetrics, metadata: {name: a, labels: {app: a}}, containers: [{name: z, usage: {cpu: 1500000n, memory: 90Mi}}, {name: b, usage: {cpu: 5m, memory: 1000Ki}}]}
---
{apiVersion: metrics.k8s.io/v1beta1, kind: PodMetrics, metadata: {name: b}, containers: [{name: main, usage: {cpu: 6m, memory: 100Mi}}]}
