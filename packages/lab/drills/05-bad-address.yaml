title: Pods cannot reach the shop by its name
difficulty: easy
machine: control-plane
complaint: |
  Our other applications say "bad address" when they call http://web.shop. The shop's pods are Ready,
  and with the Service's IP address I get an answer.
variants:
  - right: forward .
    wrong: foward .
    state: 0/1 +(CrashLoopBackOff|Error)
    meaning: CoreDNS exits at each start.
    look: kubectl -n kube-system logs -l k8s-app=kube-dns
    message: Unknown directive .foward.
  - right: kubernetes cluster.local
    wrong: kubernetes cluster.internal
    state: 1/1 +Running
    meaning: CoreDNS runs, so it is its answers that are wrong.
    look: kubectl -n kube-system get configmap coredns -o yaml
    message: kubernetes cluster.internal
fault:
  - run: |
      kubectl -n kube-system get configmap coredns -o yaml | sed 's/{{right}}/{{wrong}}/' | kubectl replace -f -
      kubectl -n kube-system delete pods -l k8s-app=kube-dns
signs:
  - run: kubectl -n shop exec deployment/web -- nslookup -type=a web.shop.svc.cluster.local
    shows: no servers could be reached|can't find web.shop
    means: The name is not resolved.
  - run: kubectl -n kube-system get pods -l k8s-app=kube-dns
    shows: '{{state}}'
    means: '{{meaning}}'
  - run: '{{look}}'
    shows: '{{message}}'
    means: The mistake is in the Corefile.
hints:
  - Run nslookup in one of the shop's pods. Which server does its /etc/resolv.conf name, and which domains?
  - Look at the pods behind the Service kube-dns, at their logs, and at their configuration.
  - Look for "{{wrong}}" in the ConfigMap coredns of kube-system. Correct it, and delete the pods of CoreDNS.
cause: |
  The Corefile, in the ConfigMap coredns, had "{{wrong}}" in the place of "{{right}}".
  So no server answered for cluster.local, the domain that the kubelets give to pods.
chapter: 7-services.md
solution:
  - run: |
      kubectl -n kube-system get configmap coredns -o yaml | sed 's/{{wrong}}/{{right}}/' | kubectl replace -f -
      kubectl -n kube-system delete pods -l k8s-app=kube-dns
check:
  - symptom: A pod cannot reach http://web.shop.
    run: kubectl -n shop exec deployment/web -- sh -c 'busybox timeout 5 wget -qO- http://web.shop'
