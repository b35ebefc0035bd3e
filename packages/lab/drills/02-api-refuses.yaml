title: kubectl's connections are refused
difficulty: easy
machine: control-plane
complaint: |
  I went through the security team's checklist on {{machine}}, and now kubectl cannot connect at all.
  The shop still answers. I do not remember everything that I changed.
variants:
  - right: --authorization-mode=
    wrong: --authorization-modes=
    message: 'unknown flag: --authorization-modes'
  - right: pki/apiserver.crt
    wrong: pki/api-server.crt
    message: 'open /etc/kubernetes/pki/api-server.crt: no such file or directory'
fault:
  - run: sed -i 's|{{right}}|{{wrong}}|' /etc/kubernetes/manifests/kube-apiserver.yaml
signs:
  - run: kubectl get nodes
    shows: was refused|connection refused
    means: The machine answers, but nothing listens on the API's port.
  - run: journalctl -u kubelet --since -2min | grep kube-apiserver
    shows: CrashLoopBackOff
    means: The kubelet starts the container, and it exits each time.
  - run: cat /var/log/pods/*/kube-apiserver/*.log
    shows: '{{message}}'
    means: The program's last line says why it exits.
hints:
  - '"Refused" means that nothing listens. Does "ps ax" on {{machine}} show an API server, and who should start one?'
  - '"journalctl -u kubelet" tells what happens to its container. Without the API, the logs of containers are in /var/log/pods.'
  - Look for "{{wrong}}" in /etc/kubernetes/manifests/kube-apiserver.yaml.
cause: |
  /etc/kubernetes/manifests/kube-apiserver.yaml had "{{wrong}}" in the place of "{{right}}".
  The kubelet replaced the static pod as soon as the file changed, and the new API server exited at each start.
chapter: 10-finding-the-cause.md
solution:
  - run: sed -i 's|{{wrong}}|{{right}}|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - run: |
      # This only ends the back-offs of the containers that have crashed.
      systemctl restart kubelet
check:
  - symptom: The API does not answer.
    run: kubectl get --raw /readyz --request-timeout 5s
  - symptom: The API answers, but it now lets everybody read Secrets.
    run: kubectl auth can-i get secrets --as nobody | grep '^no'
