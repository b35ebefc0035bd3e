---
{apiVersion: v1, kind: Event, metadata: {name: a}, type: Warning, reason: Failed, message: second, count: 2, firstTimestamp: "2020-01-01T00:00:00Z", lastTimestamp: "2020-01-02T00:00:00Z", involvedObject: {apiVersion: v1, kind: Pod, name: p, namespace: work}}
---
{apiVersion: v1, kind: Event, metadata: {name: b}, type: Normal, reason: Scaled, message: first, count: 1, firstTimestamp: "2020-01-01T00:00:00Z", lastTimestamp: "2020-01-01T00:00:00Z", involvedObject: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: work}}
