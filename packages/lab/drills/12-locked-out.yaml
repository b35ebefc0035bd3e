title: kubectl stopped working overnight
difficulty: medium
machine: control-plane
complaint: |
  Since this morning kubectl fails on {{machine}}. Nobody has changed anything. In fact nobody has touched this cluster for a year.
variants:
  # These two lose their Leases and exit. The API server keeps the connections to etcd that it has.
  - restarted: kube-(controller|scheduler)
    error: 'x509: certificate has expired or is not yet valid'
    meaning: The server answers, and kubectl refuses its certificate.
    look: kubectl get nodes --insecure-skip-tls-verify
    message: You must be logged in to the server
    lookMeaning: The server refuses kubectl's certificate too.
  - restarted: kube-(controller|scheduler|apiserver)
    error: was refused|connection refused
    meaning: The API server has been restarted since, and does not come up.
    look: cat /var/log/pods/*/kube-apiserver/*.log
    message: 'authentication handshake failed: .*certificate has expired'
    lookMeaning: The API server refuses the certificate of etcd.
fault:
  - run: |
      cd /etc/kubernetes
      expire() {
        openssl x509 -CA "$1.crt" -CAkey "$1.key" \
          -not_before "$(date -ud '365 days ago 6 hours ago' +%Y%m%d%H%M%SZ)" -not_after "$(date -ud '6 hours ago' +%Y%m%d%H%M%SZ)"
      }
      expire_file() {
        expire "pki/$1" <"pki/$2.crt" >new.crt
        mv new.crt "pki/$2.crt"
      }
      for name in apiserver apiserver-kubelet-client; do expire_file ca $name; done
      for name in apiserver-etcd-client etcd/server etcd/peer etcd/healthcheck-client; do expire_file etcd/ca $name; done
      expire_file front-proxy-ca front-proxy-client
      for file in admin.conf super-admin.conf controller-manager.conf scheduler.conf; do
        data=$(awk '/client-certificate-data/ { print $2 }' $file | base64 -d | expire pki/ca | base64 -w0)
        sed -i "s|\(client-certificate-data:\).*|\1 $data|" $file
      done
      kill -KILL $(pgrep -x '{{restarted}}')
signs:
  - run: kubectl get nodes
    shows: '{{error}}'
    means: '{{meaning}}'
  - run: '{{look}}'
    shows: '{{message}}'
    means: '{{lookMeaning}}'
  - run: kubeadm certs check-expiration
    shows: ^scheduler.conf .*<invalid>
    means: All that kubeadm has signed is past its last day. Only the CAs, which last ten years, are valid.
hints:
  - Read kubectl's error closely, and the API server's log in /var/log/pods.
  - What ends by itself after a year? "kubeadm certs --help" has a command that lists it.
  - >-
    Run "kubeadm certs renew all". Then restart all four static pods, since not every program reads its files again:
    move their manifests away until they have stopped, and back.
cause: |
  The eleven certificates that "kubeadm init" had signed expired together. They last a year, and only an upgrade or
  "kubeadm certs renew" replaces them. The control plane must then be restarted, and each copy of admin.conf replaced.
  The kubelets were not affected, because they renew their own.
chapter: 2-api-server.md
solution:
  - run: |
      kubeadm certs renew all
      mv /etc/kubernetes/manifests/*.yaml /root/
  - until: "! ps -e -o comm= | grep -E '^(etcd|kube-(apiserver|scheduler|controller))$'"
  - run: |
      mv /root/etcd.yaml /root/kube-*.yaml /etc/kubernetes/manifests/
      # This only ends the back-offs of the containers that have crashed.
      systemctl restart kubelet
check:
  - symptom: kubectl fails on {{machine}} with admin.conf, or does not verify the server.
    run: kubectl --kubeconfig /etc/kubernetes/admin.conf --certificate-authority /etc/kubernetes/pki/ca.crt get nodes
  - symptom: kubectl works, but more has run out on {{machine}} than what it needs.
    run: kubeadm certs check-expiration | awk '/<invalid>/ { print; found = 1 } END { exit found || !NR }'
