title: One request in three is Unauthorized
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  Our pipeline uses a token from "kubectl -n shop create token default". About one request in three gets 401 Unauthorized,
  and a new token does not help. My own kubectl always works. One of the machines was set up again last week.
fault:
  - run: |
      openssl genrsa 2048 | openssl pkey -pubout -out /etc/kubernetes/pki/sa.pub
      kill -KILL $(pgrep -x kube-apiserver)
  - until: curl -fsk https://127.0.0.1:6443/readyz
signs:
  - run: curl -sk --oauth2-bearer "$(kubectl -n shop create token default)" https://{{machineAddress}}:6443/api
    shows: '"reason": ?"Unauthorized"'
    means: Without the balancer the failure is not random. This API server refuses every token.
  - run: cat /var/log/pods/*/kube-apiserver/*.log
    shows: Unable to authenticate the request.*invalid bearer token
    means: It cannot verify the token's signature.
hints:
  - There are three API servers behind the balancer. Send the same token to each, with curl.
  - Which flags of the API server sign and verify tokens? Compare the checksums of those files on the three machines.
  - >-
    /etc/kubernetes/pki/sa.pub on {{machine}} does not belong to sa.key. Copy it from another control plane,
    and restart that API server, which reads it only at its start.
cause: |
  /etc/kubernetes/pki/sa.pub on {{machine}} was not the public half of sa.key, with which all API servers sign tokens.
  That server refused every ServiceAccount. It still passed the balancer's health check, and accepted client certificates.
chapter: 2-api-server.md
solution:
  - run: |
      openssl pkey -in /etc/kubernetes/pki/sa.key -pubout -out /etc/kubernetes/pki/sa.pub
      kill -KILL $(pgrep -x kube-apiserver)
check:
  - symptom: Some requests with a token still fail.
    at: control-planes
    run: |
      for signer in {{machineAddress}} {{secondAddress}} {{thirdAddress}}; do
        token=$(kubectl --server "https://$signer:6443" -n shop create token default)
        curl -fsSk -o /dev/null --oauth2-bearer "$token" https://127.0.0.1:6443/api
      done
