title: A node starts nothing, and turns NotReady
difficulty: medium
machine: worker
complaint: |
  We prepared {{machine}} for our new image mirror. Now it is NotReady, and I cannot even read the logs of its pods.
variants:
  - { line: '[plugins."io.containerd.grpc.v1.cri".registry.mirrors' }
  - { line: 'mirror = mirror.example.com' }
fault:
  - run: |
      echo '{{line}}' >>/etc/containerd/config.toml
      systemctl restart --no-block containerd
signs:
  - run: kubectl describe node {{machine}}
    shows: Ready +False .*container runtime is down
    means: The kubelet runs, and itself reports what it lacks.
  - run: journalctl -u kubelet --since -2min
    shows: 'dial unix \S*/containerd.sock: connect: '
    means: Nothing listens on the runtime's socket.
  - run: journalctl -u containerd --since -2min
    shows: failed to load TOML
    means: containerd cannot parse its configuration.
hints:
  - Read the condition Ready in "kubectl describe node {{machine}}". Is it False or Unknown?
  - The kubelet starts no container itself. Ask systemd and the journal about the program that does.
  - The last line of /etc/containerd/config.toml is not valid TOML. Remove it, and restart containerd.
cause: |
  The last line of /etc/containerd/config.toml on {{machine}} was not valid TOML, so containerd did not come back from a restart.
  The containers ran on under their shims, but the kubelet could neither see them nor start new ones.
chapter: 6-kubelet.md
solution:
  - run: |
      sed -i '$d' /etc/containerd/config.toml
      systemctl restart containerd
check:
  - symptom: '{{machine}} is not Ready.'
    run: kubectl get node {{machine}} | grep -w Ready
