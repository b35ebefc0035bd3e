title: Deleted pods are not replaced
difficulty: easy
machine: control-plane
complaint: |
  I deleted the shop's pods to get fresh ones, as I always do, and none came. The Deployment even claims that both are ready.
variants:
  - right: --kubeconfig=/etc/kubernetes/controller-manager.conf
    wrong: --kubeconfig=/etc/kubernetes/kube-controller-manager.conf
    file: /etc/kubernetes/kube-controller-manager.conf
  - right: 'path: /etc/kubernetes/pki'
    wrong: 'path: /etc/kubernetes/certs'
    file: /etc/kubernetes/pki/\S+
fault:
  - run: |
      pid=$(pgrep -xo kube-controller)
      sed -i 's|{{right}}|{{wrong}}|' /etc/kubernetes/manifests/kube-controller-manager.yaml
      tail --pid "$pid" -f /dev/null
      kubectl -n shop delete pods -l app=web
signs:
  - run: kubectl -n shop get deployment web
    shows: ^web +2/2
    means: The status is stale, so the controllers that write it do not run.
  - run: kubectl -n kube-system get pods
    shows: kube-controller-manager-\S+ +0/1 +(CrashLoopBackOff|Error)
    means: The controller-manager exits at each start.
  - run: kubectl -n kube-system logs kube-controller-manager-{{machine}}
    shows: '{{file}}: no such file or directory'
    means: The path is one in the container, so either a flag or a volume is wrong.
hints:
  - Which component creates a ReplicaSet's pods and writes its status? Find its pod in kube-system.
  - Its log names a file. Is that file on the machine, and does a volume bring it into the container?
  - 'Look for "{{wrong}}" in /etc/kubernetes/manifests/kube-controller-manager.yaml.'
cause: |
  /etc/kubernetes/manifests/kube-controller-manager.yaml had "{{wrong}}"
  in the place of "{{right}}". The controller-manager missed a file and exited,
  so nothing created pods or updated a status.
chapter: 4-controllers.md
solution:
  - run: |
      sed -i 's|{{wrong}}|{{right}}|' /etc/kubernetes/manifests/kube-controller-manager.yaml
check:
  - symptom: The shop has no running pod.
    run: kubectl -n shop get pods -l app=web | grep Running
