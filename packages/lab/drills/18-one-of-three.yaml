title: One control plane is unhealthy, and restarts do not help
difficulty: medium
controlPlanes: 3
machine: control-plane
complaint: |
  The monitoring says that the API server on {{machine}} is not ready. The cluster works, but I do not want to lose a second one.
  The network team says that they only closed ports that nobody uses.
variants:
  - { verdict: drop }
  - { verdict: reject with tcp reset }
fault:
  - run: |
      nft 'table inet firewall {
        chain input { type filter hook input priority 0; tcp dport 2380 {{verdict}}; }
        chain output { type filter hook output priority 0; tcp dport 2380 {{verdict}}; }
      }'
signs:
  - run: curl -sk 'https://127.0.0.1:6443/readyz?verbose'
    shows: \[-\]etcd(-readiness)? failed
    means: The API server runs, and its etcd does not answer. kubeadm gives it only the member on its own machine.
  - run: etcdctl endpoint status
    shows: 'etcdserver: no leader'
    means: The member runs, but is not part of a quorum.
  - run: cat /var/log/pods/*/etcd/*.log
    shows: prober detected unhealthy status.*:2380
    means: It cannot reach the port of its peers.
hints:
  - Ask that API server itself why it is not ready, at https://127.0.0.1:6443/readyz?verbose on {{machine}}.
  - Read the log of etcd there. Which ports does etcd use, and can you connect to each on the other machines?
  - Run "nft list table inet firewall" on {{machine}}. Delete the table, or its rules for the port of etcd's peers.
cause: |
  The nftables table "firewall" on {{machine}} blocked port 2380, on which etcd's members talk to each other.
  The other two were a quorum and went on. The third had no leader, so it served neither writes nor ordinary reads.
chapter: 1-store.md
solution:
  - run: nft delete table inet firewall
check:
  - symptom: An API server is not ready.
    at: control-planes
    run: curl -fsSk -m 10 https://127.0.0.1:6443/readyz
