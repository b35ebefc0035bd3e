---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
---
{apiVersion: example.com/v1, kind: Unknown, metadata: {name: u}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}
