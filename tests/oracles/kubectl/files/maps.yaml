---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {set: one}}, data: {key: a, log.level: info}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: b, labels: {set: one, x: "1"}}, data: {key: b, "10": ten, "9": nine}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c, labels: {set: two}, annotations: {note: c}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login, labels: {set: one}}, stringData: {password: secret}}
