title: The API server starts, and never answers
difficulty: hard
machine: control-plane
complaint: |
  Sometimes kubectl hangs, and sometimes it is refused. When I looked on {{machine}}, the API server was running.
  When my colleague looked, it was not.
variants:
  - right: --etcd-servers=https://127.0.0.1:2379
    wrong: --etcd-servers=https://127.0.0.1:2397
    message: '127.0.0.1:2397: connect: connection refused'
  - right: --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
    wrong: --etcd-cafile=/etc/kubernetes/pki/ca.crt
    message: 'x509: certificate signed by unknown authority'
fault:
  - run: sed -i 's|{{right}}|{{wrong}}|' /etc/kubernetes/manifests/kube-apiserver.yaml
signs:
  - run: cat /var/log/pods/*/kube-apiserver/*.log
    shows: 'error creating storage factory: .*context deadline exceeded'
    means: The API server waits for its storage, and then gives up.
  - run: cat /var/log/pods/*/kube-apiserver/*.log
    shows: '{{message}}'
    means: The lines before the last one say why it has no connection.
  - run: etcdctl endpoint health
    shows: 127.0.0.1:2379 is healthy
    means: etcd works, so the mistake is on the API server's side.
hints:
  - Read the API server's log in /var/log/pods, and not only its last line. What does it wait for?
  - Is etcd healthy? Compare its address and its CA in etcd.yaml with what the API server is told.
  - Look for "{{wrong}}" in /etc/kubernetes/manifests/kube-apiserver.yaml.
cause: |
  /etc/kubernetes/manifests/kube-apiserver.yaml had {{wrong}}
  in the place of {{right}}. The API server tried to reach etcd for 20 seconds,
  exited, and was started again.
chapter: 10-finding-the-cause.md
solution:
  - run: sed -i 's|{{wrong}}|{{right}}|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - run: |
      # This only ends the back-offs of the containers that have crashed.
      systemctl restart kubelet
check:
  - symptom: The API does not answer.
    run: kubectl get --raw /readyz --request-timeout 5s
