title: A node is NotReady, although all its services run
difficulty: medium
machine: any
complaint: |
  {{machine}} is NotReady. I logged in, and systemd says that everything is running. The machines can ping each other.
variants:
  - { port: '6553' }
  - { port: '8443' }
fault:
  - run: |
      sed -i 's|:6443$|:{{port}}|' /etc/kubernetes/kubelet.conf
      systemctl restart kubelet
signs:
  - run: kubectl describe node {{machine}}
    shows: Ready +Unknown .*Kubelet stopped posting node status
    means: The control plane hears nothing from the kubelet.
  - run: systemctl status kubelet
    shows: 'Active: active \(running\)'
    means: The kubelet runs, so its reports do not arrive.
  - run: journalctl -u kubelet --since -2min
    shows: 'Unable to register node with API server.*:{{port}}: connect: connection refused'
    means: It dials a port on which nothing listens.
hints:
  - A kubelet that runs may still fail at what it does. Read "journalctl -u kubelet" on {{machine}}.
  - Compare the address in its errors with that of "kubectl cluster-info".
  - The server's port in /etc/kubernetes/kubelet.conf is wrong. Correct it and restart the kubelet, which reads that file only once.
cause: |
  /etc/kubernetes/kubelet.conf on {{machine}} had port {{port}} for the API server, which listens on 6443.
  A kubelet never exits for lack of an API server, since it may be the one that has to start it.
chapter: 6-kubelet.md
solution:
  - run: |
      sed -i 's|:{{port}}$|:6443|' /etc/kubernetes/kubelet.conf
      systemctl restart kubelet
check:
  - symptom: '{{machine}} is not Ready.'
    run: kubectl get node {{machine}} | grep -w Ready
