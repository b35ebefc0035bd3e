title: Everything works but logs and exec
difficulty: medium
machine: control-plane
complaint: |
  "kubectl logs" and "kubectl exec" tell me to log in, for the shop's pods. But I am logged in: I can list them, and even delete them.
fault:
  - at: second
    run: |
      cd /etc/kubernetes/pki
      openssl req -x509 -newkey rsa:2048 -noenc -keyout /dev/null -subj /CN=monitoring -days 365 -out clients.crt
      sed -i 's|pki/ca.crt|pki/clients.crt|' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
signs:
  - run: kubectl -n shop logs deployment/web
    shows: the server has asked for the client to provide credentials
    means: The API server passes on an answer of the kubelet, whose client it is for logs and exec.
  - at: second
    run: journalctl -u kubelet --since -5min
    shows: Unable to authenticate the request.*certificate signed by unknown authority
    means: The kubelet refuses the API server's client certificate.
  - at: second
    run: grep clientCAFile /var/lib/kubelet/config.yaml | awk '{ print $2 }' | xargs openssl x509 -noout -subject -in
    shows: CN ?= ?monitoring
    means: This kubelet trusts another CA than the one that signed apiserver-kubelet-client.crt.
hints:
  - Does it fail for the pods of every node? Where does the API server get a pod's log?
  - The API server shows /etc/kubernetes/pki/apiserver-kubelet-client.crt to the kubelet. Who signed that, and whom does the kubelet trust?
  - clientCAFile in /var/lib/kubelet/config.yaml on {{second}} lacks the cluster's CA. Correct it, and restart that kubelet.
cause: |
  clientCAFile of the kubelet on {{second}} named another CA, so that kubelet answered the API server with 401.
  The node stayed Ready, because for everything else the kubelet is the client.
chapter: 6-kubelet.md
solution:
  - at: second
    run: |
      sed -i 's|pki/clients.crt|pki/ca.crt|' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
check:
  - symptom: The shop's logs cannot be read.
    run: kubectl -n shop logs deployment/web
  - symptom: Strangers can list the pods of {{second}}.
    run: curl -sk -o /dev/null -w '%{http_code}' https://{{secondAddress}}:10250/pods | grep '40[13]'
