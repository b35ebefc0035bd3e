title: The pods run, but their Service refuses connections
difficulty: easy
complaint: |
  Since yesterday's release nobody can open the shop: port 80 of the Service "web" in the namespace "shop" refuses every
  connection. I don't get it, all three pods are Running and listen on 8080. We need all three to serve again.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: shop } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web, namespace: shop }
        spec:
          replicas: 3
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "example/web:1", ports: [{ name: http, containerPort: 8080 }] }]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: mailer, namespace: shop }
        spec:
          replicas: 1
          selector: { matchLabels: { app: mailer } }
          template:
            metadata: { labels: { app: mailer } }
            spec:
              containers: [{ name: mailer, image: "example/mailer:1" }]
      - apiVersion: v1
        kind: Service
        metadata: { name: web, namespace: shop }
        spec: { selector: { app: web, tier: frontend }, ports: [{ port: 80, targetPort: 8000 }] }
  - until: { pods: app, namespace: shop, ready: 4 }
check:
  - symptom: The shop no longer has a Deployment "web" with three replicas.
    steps:
      - assert: { object: deployments/shop/web, contains: { spec: { replicas: 3 } } }
  - symptom: Connections to port 80 of the Service "web" do not reach the three pods, because it does not lead to them.
    steps:
      - assert: { object: services/shop/web, contains: { spec: { selector: {}, ports: [{ port: 80 }] } } }
      - { until: { endpoints: shop/web, count: 3 }, within: 5s }
  - symptom: The Service "web" leads to the three pods now, but they refuse the connections that it forwards.
    steps:
      - { until: { object: endpoints/shop/web, contains: { subsets: [{ ports: [{ port: 8080 }] }] } }, within: 5s }
      - run: get service web -n shop -o jsonpath={.spec.ports[?(@.port==80)].targetPort}
        matches: ^(8080|[a-z].*)$
  - symptom: The shop is unreachable again as soon as its pods are replaced.
    steps:
      - run: delete pods -n shop -l app=web --timeout 30s
      - { until: { pods: app=web, namespace: shop, ready: 3 }, within: 15s }
      - { until: { endpoints: shop/web, count: 3 }, within: 5s }
hints:
  - A Service forwards to its endpoints. Which does this one have? Try "wherry describe service web -n shop".
  - Compare the Service's selector with "wherry get pods -n shop --show-labels". A pod must have every label of it.
  - There are two mistakes. The selector asks for a label that no pod has, and targetPort is not the port that the pods listen on.
solution:
  cause: |
    The Service selected app=web and tier=frontend, but the pods have only app=web, so the EndpointSlice controller gave it
    no endpoints. Its targetPort was also 8000, where nothing listens. Labelling the pods by hand lasts only until they are
    replaced: correct the selector, or the Deployment's pod template.
  commands:
    - >-
      wherry patch service web -n shop --type merge
      -p '{"spec":{"selector":{"tier":null},"ports":[{"port":80,"targetPort":"http"}]}}'
