title: A new pod stays in ContainerCreating
difficulty: medium
machine: worker
complaint: |
  The shop's rollout hangs: its new pod has been in ContainerCreating for ages. The old pods are fine, and all nodes are Ready.
  All that happened yesterday is that somebody tidied up on the machines.
variants:
  - { plugin: ptp }
  - { plugin: host-local }
fault:
  - run: |
      rm /opt/cni/bin/{{plugin}}
      kubectl -n shop rollout restart deployment web
signs:
  - run: kubectl -n shop get pods -o wide
    shows: ContainerCreating .*<none> +{{machine}}
    means: The pod has a node but no address, so the problem is on that node.
  - run: kubectl -n shop get events
    shows: FailedCreatePodSandBox .*failed to find plugin "{{plugin}}" in path \[/opt/cni/bin\]
    means: The runtime misses a program that connects the pod to the network.
hints:
  - Describe the pod, and read its events.
  - Compare the plugins that /etc/cni/net.d names on {{machine}} with those in /opt/cni/bin.
  - /opt/cni/bin/{{plugin}} is gone. Copy it from where "dpkg -L containernetworking-plugins" shows it.
cause: |
  /opt/cni/bin/{{plugin}} was deleted on {{machine}}. containerd runs the CNI plugins only when a sandbox is made or removed,
  so the old pods kept their network, and the node stayed Ready.
chapter: 6-kubelet.md
solution:
  - run: cp /usr/lib/cni/{{plugin}} /opt/cni/bin/
check:
  - symptom: The shop's rollout has not ended.
    run: kubectl -n shop rollout status deployment web --watch=false | grep 'successfully rolled out'
