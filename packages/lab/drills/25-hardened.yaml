title: Nobody can use the cluster since it was hardened
difficulty: medium
machine: control-plane
complaint: |
  I worked through a hardening guide on {{machine}}, and after one of its steps kubectl refused every command, for all of us.
  The shop still answers. Please let us in again, and nobody else.
variants:
  - apply: kubectl delete clusterrolebinding kubeadm:cluster-admins
    error: Forbidden.*User "kubernetes-admin" cannot list resource "nodes"
    meaning: The API server knows who you are, and no rule allows the request.
    look: kubectl --kubeconfig /etc/kubernetes/super-admin.conf get clusterrolebinding kubeadm:cluster-admins
    message: '"kubeadm:cluster-admins" not found'
    lookMeaning: The group system:masters needs no rule, so super-admin.conf works. The binding for the group of admin.conf is gone.
    hint: '"kubectl auth whoami" names your groups. Has /etc/kubernetes a kubeconfig with other groups?'
    lastHint: With super-admin.conf, bind the ClusterRole cluster-admin to the group kubeadm:cluster-admins again.
    what: |
      The guide said to remove needless bindings to cluster-admin, and the ClusterRoleBinding kubeadm:cluster-admins was deleted.
      admin.conf has all its rights from that binding. kubeadm writes super-admin.conf for this case: its group bypasses RBAC.
    undo: |
      kubectl --kubeconfig /etc/kubernetes/super-admin.conf create clusterrolebinding kubeadm:cluster-admins \
        --clusterrole cluster-admin --group kubeadm:cluster-admins
  - apply: |
      cd /etc/kubernetes
      openssl req -x509 -newkey rsa:2048 -noenc -keyout /dev/null -subj /CN=company -days 365 -out pki/company-ca.crt
      sed -i 's|--client-ca-file=.*|--client-ca-file=/etc/kubernetes/pki/company-ca.crt|' manifests/kube-apiserver.yaml
    error: You must be logged in to the server
    meaning: The API server answers, and does not accept your credentials.
    look: cat /var/log/pods/*/kube-apiserver/*.log
    message: Unable to authenticate the request.*certificate signed by unknown authority
    lookMeaning: It does not trust the CA that has signed its clients' certificates.
    hint: The API server logs why it refuses a client. Without kubectl, its log is in /var/log/pods.
    lastHint: The file of --client-ca-file in /etc/kubernetes/manifests/kube-apiserver.yaml lacks the cluster's CA.
    what: |
      --client-ca-file of the API server named the company's CA in the place of the cluster's. That locked out super-admin.conf,
      the kubelets and the rest of the control plane too. The file may hold several CAs, so a new one is added to the old one.
    undo: |
      cd /etc/kubernetes
      cat pki/ca.crt pki/company-ca.crt >pki/client-cas.crt
      sed -i 's|/company-ca.crt|/client-cas.crt|' manifests/kube-apiserver.yaml
fault:
  - run: '{{apply}}'
signs:
  - run: kubectl get nodes
    shows: '{{error}}'
    means: '{{meaning}}'
  - run: '{{look}}'
    shows: '{{message}}'
    means: '{{lookMeaning}}'
hints:
  - Read kubectl's error closely. Does authentication fail (401), or authorization (403)?
  - '{{hint}}'
  - '{{lastHint}}'
cause: '{{what}}'
chapter: 2-api-server.md#the-path-of-a-request
solution:
  - run: '{{undo}}'
check:
  - symptom: admin.conf on {{machine}} does not have all rights.
    run: kubectl --kubeconfig /etc/kubernetes/admin.conf auth can-i '*' '*'
  - symptom: You are let in, but now everybody can read Secrets.
    run: kubectl auth can-i get secrets --as nobody | grep '^no'
