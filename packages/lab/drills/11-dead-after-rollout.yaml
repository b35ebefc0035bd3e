title: The shop stops answering after a rollout
difficulty: medium
machine: control-plane
complaint: |
  We rolled the shop out again, with the same image. The new pods are Ready and answer at their own addresses,
  but requests to the Service fail. Until the rollout everything worked.
variants:
  - { wrong: configuration.conf }
  - { wrong: config.yaml }
fault:
  - run: |
      kubectl -n kube-system get daemonset kube-proxy -o yaml | sed '/resourceVersion:/d; s|/config.conf|/{{wrong}}|' | kubectl replace -f -
      kubectl -n kube-system delete pods -l k8s-app=kube-proxy --ignore-not-found
      kubectl -n shop delete pods -l app=web
      kubectl -n shop rollout status deployment web
signs:
  - run: curl -sS -m 2 "$(kubectl -n shop get service web -o 'jsonpath={.spec.clusterIP}')"
    shows: ^curl. \((7|28)\)
    means: The Service fails by its address too, so DNS is not the cause.
  - run: kubectl -n kube-system get pods
    shows: kube-proxy-\S+ +0/1 +(CrashLoopBackOff|Error)
    means: Nothing updates the nodes' rules for Services.
  - run: kubectl -n kube-system logs -l k8s-app=kube-proxy
    shows: 'failed complete: .*open /var/lib/kube-proxy/{{wrong}}: no such file or directory'
    means: The proxy misses its configuration, which comes from a ConfigMap.
hints:
  - Compare the Service's EndpointSlice with the addresses in "iptables-save | grep DNAT" on a node.
  - Which component writes those rules? Read the log of its pods in kube-system.
  - The flag --config in the DaemonSet kube-proxy must name a key of the ConfigMap kube-proxy.
cause: |
  The DaemonSet kube-proxy named the file {{wrong}}, but the key in its ConfigMap is config.conf. The proxies exited,
  and their rules stayed in the kernel. So nobody noticed until the shop's pods got new addresses.
chapter: 7-services.md
solution:
  - run: kubectl -n kube-system get daemonset kube-proxy -o yaml | sed '/resourceVersion:/d; s|/{{wrong}}|/config.conf|' | kubectl replace -f -
check:
  - symptom: The shop's Service does not answer.
    at: all
    run: curl -fsS -m 2 "$(kubectl -n shop get service web -o 'jsonpath={.spec.clusterIP}')"
