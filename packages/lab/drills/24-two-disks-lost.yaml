title: The API is down after two machines lost their disks
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  A storage failure has emptied the data disks of {{second}} and {{third}}. On both I moved the manifest of what
  kept crashing to /root. {{machine}} was not hit, and yet the API is down. We have no backup, and need all three back.
fault:
  - at: others
    run: mv /etc/kubernetes/manifests/etcd.yaml /root/
  - at: others
    until: '! pgrep -x etcd'
  - at: others
    run: rm -r /var/lib/etcd/*
signs:
  - run: curl -sk 'https://127.0.0.1:6443/readyz?verbose'
    shows: \[-\]etcd(-readiness)? failed
    means: Even the API server of the intact machine gets no answer from etcd.
  - run: etcdctl endpoint status
    shows: 'etcdserver: no leader'
    means: The member runs, but is not part of a quorum.
  - run: cat /var/log/pods/*/etcd/*.log
    shows: is starting a new election
    means: It asks for votes again and again, and one of three is no majority.
hints:
  - Ask etcd on {{machine}} for its status. How many members does it know, and how many does a leader need?
  - Removing a member is a write, and needs a quorum too. Copy /var/lib/etcd, and look for a flag of etcd that drops the others.
  - >-
    Start that member once with --force-new-cluster, and remove the flag. Then take the others one at a time: run
    "etcdctl member add", and start the member with --initial-cluster-state=existing and the --initial-cluster that was printed.
cause: |
  Two of etcd's three members had lost their data, so the third could never be elected. --force-new-cluster keeps its data
  and removes the others from its membership. If the flag stayed, it would do that again at the next restart.
chapter: 1-store.md
solution:
  - run: |
      cp -a /var/lib/etcd /var/lib/etcd.before
      cp /etc/kubernetes/manifests/etcd.yaml /root/
      sed -i '/--data-dir=/a\    - --force-new-cluster' /etc/kubernetes/manifests/etcd.yaml
  - until: etcdctl endpoint health
  - run: rm /etc/kubernetes/manifests/etcd.yaml
  - until: '! pgrep -x etcd'
  - run: mv /root/etcd.yaml /etc/kubernetes/manifests/
  - until: etcdctl endpoint health
  - run: etcdctl member add {{second}} --peer-urls https://{{secondAddress}}:2380
  - at: others
    run: sed -i -e /--initial-cluster-state/d -e '/--data-dir=/a\    - --initial-cluster-state=existing' /root/etcd.yaml
  - at: second
    run: |
      sed -i 's|--initial-cluster=.*|--initial-cluster={{machine}}=https://{{machineAddress}}:2380,{{second}}=https://{{secondAddress}}:2380|' /root/etcd.yaml
      mv /root/etcd.yaml /etc/kubernetes/manifests/
  - at: second
    until: etcdctl endpoint health
  - until: etcdctl member add {{third}} --peer-urls https://{{thirdAddress}}:2380
  - at: third
    run: |
      sed -i 's|--initial-cluster=.*|--initial-cluster={{peers}}|' /root/etcd.yaml
      mv /root/etcd.yaml /etc/kubernetes/manifests/
  - at: all
    run: |
      # This only ends the back-offs of the containers that have crashed.
      systemctl restart kubelet
check:
  - symptom: An API server is not ready.
    at: control-planes
    run: curl -fsSk -m 10 https://127.0.0.1:6443/readyz
  - symptom: The cluster would fall apart at the next restart of a control plane.
    at: control-planes
    run: "! grep -E '^[^#]*--force-new-cluster(=true)?\\W*$' /etc/kubernetes/manifests/*"
