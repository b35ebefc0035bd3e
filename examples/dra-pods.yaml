# Two pods with a GPU each, from examples/dra-driver.yaml or a hollow node: docs/use/devices.md.
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: example-device-class }
spec:
  selectors:
    - cel: { expression: 'device.driver == "driver.example.com"' }
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: { name: one-gpu }
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly: { deviceClassName: example-device-class }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: trainer }
spec:
  replicas: 2
  selector: { matchLabels: { app: trainer } }
  template:
    metadata: { labels: { app: trainer } }
    spec:
      resourceClaims:
        - { name: gpu, resourceClaimTemplateName: one-gpu }
      containers:
        - name: main
          image: wherry/echo:1
          resources:
            claims: [{ name: gpu }]
