title: DNS fails, and then the proxy
summary: >-
  Without DNS, a Service failed by name and worked by address. Without the proxy it worked until its pod was replaced,
  because the kernel's rules still led to the old one.
description: |
  A request to a Service depends on two things: DNS resolves the name to a cluster IP, and rules in the node's kernel
  translate that to a pod's IP. Without DNS, new connections by name fail while IP addresses work. Without the proxy,
  the rules stay as they are, so everything works until a pod is replaced and they point to an address that is gone.
cluster: { nodes: 1 }
steps:
  - run: create deployment lab-named --image wherry/echo:1 --replicas 1
  - run: expose deployment lab-named --port 80 --target-port 8080
  - run: run lab-caller --image wherry/echo:1
  - until: { pods: app=lab-named, ready: 1 }
    within: 90s
  - until: { pods: run=lab-caller, ready: 1 }
    within: 90s
  - run: get service lab-named -o jsonpath={.spec.clusterIP}
    saveAs: address
  - until: &byname
      run: &call >-
        exec lab-caller -- /bin/node -e "fetch('http://lab-named').then(async (a) => console.log(await a.text()), (e) => console.log('no answer', e.cause.code))"
      matches: Hello
  - fault: kill
    target: dns
    for: 5m
    name: nameless
  - until: { run: *call, matches: no answer }
    name: unnamed
    phase: impact
    note: A request to the Service's name fails.
  - run: &address >-
      exec lab-caller -- /bin/node -e "fetch('http://{{address}}', {signal: AbortSignal.timeout(2000)}).then(async (a) => console.log(await a.text()), () => console.log('no answer'))"
    matches: Hello
    phase: impact
    note: Its address works as before.
  - stop: nameless
    name: named
  - until: *byname
    name: called
  - fault: kill
    target: proxy
    for: 5m
    name: unproxied
  - run: *address
    matches: Hello
    phase: impact
    note: Requests work, since the rules in the kernel need no proxy.
  - run: delete pod -l app=lab-named
  - until: { pods: app=lab-named, ready: 1 }
    within: 90s
  - run: *address
    matches: no answer
    phase: impact
    note: The pod has been replaced, and the rules lead to the one that is gone.
  - stop: unproxied
    name: proxied
  - until: { run: *address, matches: Hello }
    name: right
  - run: delete deployment/lab-named service/lab-named pod/lab-caller
    phase: cleanup
expect:
  - name: from the return of DNS until names work
    from: named
    to: called
    atMost: 30s
    upstream: when CoreDNS is ready again
    source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  - name: from the proxy's return until the rules are right
    from: proxied
    to: right
    atMost: 30s
    upstream: with its first synchronisation
    source: https://kubernetes.io/docs/reference/networking/virtual-ips/
