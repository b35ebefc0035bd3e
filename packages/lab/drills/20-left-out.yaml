title: A control plane is left out since its yearly maintenance
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  We began the yearly maintenance with {{machine}}, by hand and from an old wiki page. Its API server has not been ready since.
  I would rather not go on with the other two.
variants:
  - { authority: ca }
  - { authority: front-proxy-ca }
fault:
  - run: |
      cd /etc/kubernetes/pki
      openssl x509 -in etcd/peer.crt -CA {{authority}}.crt -CAkey {{authority}}.key -days 365 -out etcd/new.crt
      mv etcd/new.crt etcd/peer.crt
      kill -KILL $(pgrep -x etcd)
signs:
  - run: cat /var/log/pods/*/etcd/*.log
    shows: failed to publish local member to cluster through raft
    means: The member runs, but has not been part of a quorum since its start. Until then it serves no client.
  - at: second
    run: cat /var/log/pods/*/etcd/*.log
    shows: 'x509: certificate signed by unknown authority'
    means: Its peers reach it, and refuse its certificate.
  - run: openssl verify -CAfile /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/etcd/peer.crt
    shows: unable to get local issuer certificate
    means: etcd's CA has not signed it.
hints:
  - An API server is only as ready as the etcd on its machine. What does "etcdctl endpoint status --cluster" say on {{second}}?
  - Read etcd's log on a healthy machine too. The side that refuses a connection knows why.
  - >-
    Compare the issuer of /etc/kubernetes/pki/etcd/peer.crt on two machines.
    On {{machine}}, "kubeadm certs renew etcd-peer" uses the right CA.
cause: |
  /etc/kubernetes/pki/etcd/peer.crt on {{machine}} was signed with pki/{{authority}}.crt. etcd has a CA of its own,
  pki/etcd/ca.crt, so the other members refused this one. etcd reads the file for each new connection, and needs no restart.
chapter: 1-store.md
solution:
  - run: kubeadm certs renew etcd-peer
check:
  - symptom: An API server is not ready.
    at: control-planes
    run: curl -fsSk -m 10 https://127.0.0.1:6443/readyz
