title: Retries multiply DNS queries until DNS runs out of memory
summary: >-
  One client's retries flooded DNS, which ran out of memory again after each restart. An unrelated application failed
  with it, until the limit was raised.
description: |
  Calls to one unimportant service timed out, clients retried, and a Node.js application got a spike of requests. It
  cached no names and kept opening connections, and with ndots:5 each lookup was ten DNS queries. CoreDNS exceeded its
  memory limit of 100Mi, and was killed again after every restart because the load stayed. The shop's product pages
  failed for over an hour, until an engineer raised the limit to 2000Mi.

  A name with fewer than five dots is first tried in each search domain, for IPv4 and for IPv6. Every pod that shares
  the DNS server fails with it, whoever caused the load.
incident:
  where: Zalando, 2019
  source: https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jan-2019-dns-outage.md
  differences: >-
    Wherry's DNS server is not a pod, so a small forwarder in a pod stands for CoreDNS. It holds 512 KiB for each query
    for a second, so that some hundred queries a second reach the limit. The retries are 60 requests a second from one
    pod. The name is inside the cluster, and there are three search domains.
cluster: { nodes: 1 }
steps:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: lab-dns, labels: { lab: dns } }
        spec:
          selector: { matchLabels: { app: lab-dns } }
          template:
            metadata: { labels: { app: lab-dns } }
            spec:
              containers:
                - name: dns
                  image: wherry/echo:1
                  resources: { requests: { memory: 100Mi }, limits: { memory: 100Mi } }
                  command:
                    - /bin/node
                    - -e
                    - |
                      const [clients, cluster] = [dgram.createSocket('udp4'), dgram.createSocket('udp4')];
                      const [upstream] = dns.getServers();
                      const queries = new Map();
                      const spare = [];
                      let count = 0;
                      clients.bind(5353).on('message', (query, from) => {
                        const id = count++ % 65536;
                        const memory = spare.pop() ?? Buffer.alloc(512 * 1024, 1);
                        queries.set(id, { from, id: query.readUInt16BE() });
                        setTimeout(() => queries.delete(id) && spare.push(memory), 1000);
                        query.writeUInt16BE(id);
                        cluster.send(query, 53, upstream);
                      });
                      cluster.on('message', (answer) => {
                        const query = queries.get(answer.readUInt16BE());
                        if (query === undefined) return;
                        answer.writeUInt16BE(query.id);
                        clients.send(answer, query.from.port, query.from.address);
                      });
                      process.on('SIGTERM', () => process.exit());
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-dns, labels: { lab: dns } }
        spec: { selector: { app: lab-dns }, ports: [{ port: 53, targetPort: 5353, protocol: UDP }] }
  - run: get service lab-dns -o jsonpath={.spec.clusterIP}
    saveAs: dns
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-backend, labels: { app: lab-backend, lab: dns } }
        spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-shop, labels: { app: lab-shop, lab: dns } }
        spec: &client
          dnsPolicy: None
          dnsConfig:
            nameservers: ["{{dns}}"]
            searches: [default.svc.cluster.local, svc.cluster.local, cluster.local]
            options: [{ name: ndots, value: "5" }, { name: timeout, value: "1" }, { name: attempts, value: "1" }]
          containers: [{ name: web, image: "wherry/client:1", args: ["http://lab-backend:8080"] }]
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-backend, labels: { lab: dns } }
        spec: { selector: { app: lab-backend }, ports: [{ port: 8080 }] }
      - apiVersion: v1
        kind: Service
        metadata: { name: lab-shop, labels: { lab: dns } }
        spec: { type: NodePort, selector: { app: lab-shop }, ports: [{ port: 8080 }] }
  - until: { pods: "app in (lab-dns,lab-backend,lab-shop)", ready: 3 }
    within: 120s
  - traffic: default/lab-shop
    name: users
  - until: { traffic: users, is: succeeding }
    name: healthy
  - assert: { run: "get pods -l app=lab-dns -o jsonpath={..restartCount}", matches: ^0$ }
    for: 5s
    name: calm
    note: the limit is enough for the usual load

  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: { name: lab-retries, labels: { lab: dns } }
        spec:
          <<: *client
          containers:
            - name: web
              image: wherry/client:1
              args: ["http://lab-backend.default.svc.cluster.local:8080", --rate, "60", --seconds, "300"]
    name: spike
    phase: fault
    note: Another application begins to retry. It looks up a name with four dots 60 times a second.
  - until: { run: "get pods -l app=lab-dns -o jsonpath={..terminated.reason}", matches: OOMKilled }
    within: 90s
    name: killed
    phase: detection
    note: The DNS pod has exceeded its memory limit, and is OOMKilled.
  - until: { run: get events --field-selector reason=BackOff, matches: lab-dns }
    within: 90s
    phase: reaction
    note: The load has killed it again after its restart, so the kubelet backs off.
  - wait: 2s
    name: looping

  - run: set resources deployment lab-dns --limits memory=2000Mi
    name: raised
    phase: recovery
    note: An operator raises the memory limit from 100Mi to 2000Mi.
  - until: { run: get pods -l app=lab-dns --no-headers, matches: '^\S+ +1/1 +Running +0 +\S+\s*$' }
    within: 90s
  - until: { traffic: users, is: succeeding }
    name: recovered
  - assert: { run: "get pods -l app=lab-dns -o jsonpath={..restartCount}", matches: ^0$ }
    for: 8s
    name: stable
    phase: recovery
    note: The new DNS pod carries the same load without a restart.
  - stop: users
    phase: cleanup
  - run: delete deployment,pod,service -l lab=dns --wait=false
expect:
  - name: the shop's requests that fail while DNS restarts
    measure: errorRate
    of: users
    from: killed
    to: looping
    atLeast: 30%
  - name: NXDOMAIN answers for search domains in 8 s, for a name that exists
    measure: increase
    metric: coredns_dns_responses_total{rcode="NXDOMAIN"}
    daemon: dns
    from: recovered
    to: stable
    atLeast: 500
  - name: the shop's requests that fail with the higher limit
    measure: errorRate
    of: users
    from: recovered
    to: stable
    atMost: 5%
  - name: the shop's latency with the higher limit, 90th percentile
    measure: latency
    of: users
    percentile: 90
    from: recovered
    to: stable
    atMost: 1s
