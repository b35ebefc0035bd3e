apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: full }
spec:
  ingressClassName: nginx
  defaultBackend: { service: { name: s, port: { number: 80 } } }
  tls: [{ hosts: [example.com], secretName: s }]
  rules:
    - host: example.com
      http:
        paths:
          - { path: /a, pathType: Prefix, backend: { service: { name: s, port: { name: http } } } }
          - { path: /b, pathType: Exact, backend: { resource: { apiGroup: example.com, kind: Bucket, name: b } } }
    - { host: "*.example.com", http: { paths: [{ pathType: ImplementationSpecific, backend: { service: { name: s, port: { number: 80 } } } }] } }
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: oracle-full }
spec: { controller: example.com/ingress, parameters: { apiGroup: example.com, kind: Parameters, name: p, scope: Namespace, namespace: n } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: full }
spec:
  podSelector: { matchLabels: { a: b } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - ipBlock: { cidr: 172.17.0.0/16, except: [172.17.1.0/24] }
        - { namespaceSelector: { matchLabels: { a: b } }, podSelector: { matchExpressions: [{ key: k, operator: DoesNotExist }] } }
      ports: [{ protocol: TCP, port: 6379 }, { port: http }]
  egress:
    - { to: [{ podSelector: {} }], ports: [{ protocol: UDP, port: 32000, endPort: 32768 }] }
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: { name: 10.96.99.99 }
spec: { parentRef: { resource: services, name: s, namespace: n } }
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: { name: oracle-full }
spec: { cidrs: [10.200.0.0/24] }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: full, labels: { kubernetes.io/service-name: web } }
addressType: IPv4
endpoints:
  - addresses: [10.1.2.3]
    conditions: { ready: true, serving: true, terminating: false }
    hostname: a
    nodeName: n
    zone: z
    targetRef: { kind: Pod, name: p, namespace: oracle }
    hints: { forZones: [{ name: z }], forNodes: [{ name: n }] }
    deprecatedTopology: { a: b }
ports: [{ name: http, port: 80, protocol: TCP, appProtocol: http }]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: full }
spec:
  holderIdentity: me
  leaseDurationSeconds: 15
  leaseTransitions: 2
  acquireTime: "2026-01-01T00:00:00.000001Z"
  renewTime: "2026-01-01T00:00:00.000001Z"
