title: A control plane does not rejoin with its new disk
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  A data disk of {{machine}} failed, and we put in an empty one. I thought that the other two control planes would fill it again,
  but that machine does not recover.
fault:
  # With kubeadm's own list, which has only itself, the first member would begin a second cluster.
  - run: mv /etc/kubernetes/manifests/etcd.yaml /root/
  - until: '! pgrep -x etcd'
  - run: |
      rm -r /var/lib/etcd/*
      sed -i -e /--initial-cluster-state/d -e 's|--initial-cluster=.*|--initial-cluster={{peers}}|' /root/etcd.yaml
      mv /root/etcd.yaml /etc/kubernetes/manifests/
signs:
  - at: second
    run: etcdctl endpoint health --cluster
    shows: '{{machineAddress}}:2379 is unhealthy'
    means: One member is down, and the others still count it.
  - run: cat /var/log/pods/*/etcd/*.log
    # It computes its ID from its flags. That is its former ID if it founded the cluster, an unknown one if it joined
    # later, and a removed one if it has been replaced before.
    shows: member \w+ has already been bootstrapped|cluster ID mismatch|permanently removed from the cluster
    means: It has no data, so it starts as the member of a new cluster, and the others do not accept that.
hints:
  - Which program keeps data on a control plane? Read its log in /var/log/pods on {{machine}}.
  - A member that has forgotten its log and its votes must not return under its old ID. See "etcdctl member --help".
  - >-
    Stop etcd on {{machine}}. On another machine, run "etcdctl member remove" and "etcdctl member add" for it.
    Then start it on an empty directory, with --initial-cluster-state=existing and the --initial-cluster that was printed.
cause: |
  /var/lib/etcd on {{machine}} was empty. Raft relies on every member to remember its votes and what it has acknowledged,
  so one that has lost its data can return only as a new member.
chapter: 1-store.md
solution:
  - run: mv /etc/kubernetes/manifests/etcd.yaml /root/
  - until: '! pgrep -x etcd'
  - at: second
    until: etcdctl member remove "$(etcdctl member list | grep {{machine}} | cut -d, -f1)"
  - at: second
    until: etcdctl member add {{machine}} --peer-urls https://{{machineAddress}}:2380
  - run: |
      rm -rf /var/lib/etcd/*
      sed -i '/--initial-cluster=/a\    - --initial-cluster-state=existing' /root/etcd.yaml
      mv /root/etcd.yaml /etc/kubernetes/manifests/
check:
  - symptom: An API server is not ready.
    at: control-planes
    run: curl -fsSk -m 10 https://127.0.0.1:6443/readyz
