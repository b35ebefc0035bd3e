title: The shop's pods reach each other only by address
difficulty: medium
machine: control-plane
complaint: |
  Since the security team's change, the shop's pods wait for a long time when they call http://web.shop, and then say "bad address".
  Other namespaces have no such problem. The shop must still be unable to call anything else outside its namespace.
variants:
  - rule: ''
    mistake: had no rule for DNS
  - rule: '{ to: [{ podSelector: { matchLabels: { k8s-app: kube-dns } } }], ports: [{ port: 53, protocol: UDP }, { port: 53 }] }'
    mistake: chose the DNS pods without a namespaceSelector, which means those of its own namespace
  - rule: '{ to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }], ports: [{ port: 53 }] }'
    mistake: allowed port 53 without a protocol, which means TCP, while queries use UDP
fault:
  - run: |
      kubectl -n shop delete networkpolicies --all
      kubectl -n shop create --validate=false -f - <<END
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: restrict-egress }
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress: [{ to: [{ podSelector: {} }] }, {{rule}}]
      END
signs:
  - run: kubectl -n shop exec deployment/web -- nslookup -type=a -timeout=1 web.shop.svc.cluster.local
    shows: no servers could be reached
    means: The query gets no answer at all.
  - run: nslookup -type=a web.shop.svc.cluster.local 10.96.0.10
    shows: ^Name:\s+web.shop.svc.cluster.local
    means: The same server answers the machine, so the packets of these pods are lost on their way.
  - run: kubectl -n shop describe networkpolicies
    shows: 'Policy Types: Egress'
    means: A policy selects the pods, so they can send only what one of its rules allows.
hints:
  - Run nslookup in one of the shop's pods, and then on the machine, with the same server. Does it refuse, or not answer?
  - Which kind of object limits the traffic of one namespace's pods? Describe it, and compare it with what a query needs.
  - The pods need port 53, with UDP and TCP, of the pods with the label k8s-app=kube-dns in the namespace kube-system.
cause: |
  The NetworkPolicy restrict-egress {{mistake}}.
  Once a policy for egress selects a pod, all that no rule allows is dropped, and that includes the pod's DNS queries.
chapter: 7-services.md#names
solution:
  - run: |
      kubectl -n shop apply -f - <<END
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: allow-dns }
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
          - to:
              - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
                podSelector: { matchLabels: { k8s-app: kube-dns } }
            ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
      END
check:
  - symptom: The shop's pods cannot reach http://web.shop.
    run: kubectl -n shop exec deployment/web -- sh -c 'busybox timeout 5 wget -qO- http://web.shop'
  - symptom: The shop's pods can call {{machine}}, which is outside their namespace.
    run: kubectl -n shop exec deployment/web -- sh -c '! busybox timeout 3 wget -qO- http://{{machineAddress}}:10256/healthz'
