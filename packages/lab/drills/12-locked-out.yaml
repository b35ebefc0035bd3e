title: kubectl stopped working overnight
difficulty: medium
machine: control-plane
complaint: |
  Since this morning kubectl fails on {{machine}}. Nobody has changed anything. In fact nobody has touched this cluster for a year.
variants:
  - name: apiserver
    file: /etc/kubernetes/pki/apiserver.crt
    expire: |
      expire <pki/apiserver.crt >new.crt
      mv new.crt pki/apiserver.crt
    error: 'x509: certificate has expired or is not yet valid'
    meaning: The server answers, and kubectl refuses its certificate.
    look: openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -checkend 0
    message: Certificate will expire
  - name: admin.conf
    file: /etc/kubernetes/admin.conf
    expire: |
      data=$(awk '/client-certificate-data/ { print $2 }' admin.conf | base64 -d | expire | base64 -w0)
      sed -i "s|\(client-certificate-data:\).*|\1 $data|" admin.conf
    error: You must be logged in to the server
    meaning: The server answers, and refuses kubectl's credentials.
    look: cat /var/log/pods/*/kube-apiserver/*.log
    message: Unable to authenticate the request.*certificate has expired
fault:
  - run: |
      cd /etc/kubernetes
      expire() {
        openssl x509 -CA pki/ca.crt -CAkey pki/ca.key \
          -not_before "$(date -ud '366 days ago' +%Y%m%d%H%M%SZ)" -not_after "$(date -ud '6 hours ago' +%Y%m%d%H%M%SZ)"
      }
      {{expire}}
signs:
  - run: kubectl get nodes
    shows: '{{error}}'
    means: '{{meaning}}'
  - run: '{{look}}'
    shows: '{{message}}'
    means: A certificate is past its last day.
hints:
  - Read kubectl's error closely. Does the client refuse the server, or the server the client?
  - What ends by itself after a year? "kubeadm certs --help" has a command that lists it.
  - The certificate in {{file}} has expired, and kubeadm can renew it.
cause: |
  The certificate in {{file}} had expired. kubeadm's certificates last a year, and only an upgrade
  or "kubeadm certs renew" replaces them.
chapter: 2-api-server.md
solution:
  - run: kubeadm certs renew {{name}}
check:
  - symptom: kubectl fails on {{machine}} with admin.conf, or does not verify the server.
    run: kubectl --kubeconfig /etc/kubernetes/admin.conf --certificate-authority /etc/kubernetes/pki/ca.crt get nodes
