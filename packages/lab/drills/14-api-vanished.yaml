title: The API is gone, and has left no error
difficulty: medium
machine: control-plane
complaint: |
  kubectl cannot connect. I looked for a crashing container on {{machine}}, as our runbook says, and there is none.
  My colleague only had some files open in an editor.
variants:
  - { right: 'metadata:', wrong: 'metadata;' }
  - { right: 'apiVersion:', wrong: 'iapiVersion:' }
fault:
  - run: sed -i 's|^{{right}}|{{wrong}}|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - until: '! pgrep -x kube-apiserver'
signs:
  - run: kubectl get nodes
    shows: was refused|connection refused
    means: The machine answers, but nothing listens on the API's port.
  - run: journalctl -u kubelet --since -2min | grep manifest
    shows: Could not process manifest file.*kube-apiserver.yaml. couldn't parse as pod
    means: The kubelet cannot read the manifest, so there is no pod that could crash.
hints:
  - No container means that the kubelet did not try to start one. How does it learn of the API server's pod?
  - Most of "journalctl -u kubelet" is the effect of the outage. Search it for "manifest".
  - 'Look for "{{wrong}}" in /etc/kubernetes/manifests/kube-apiserver.yaml.'
cause: |
  /etc/kubernetes/manifests/kube-apiserver.yaml had "{{wrong}}" in the place of "{{right}}".
  The kubelet treats a manifest that it cannot parse like one that was removed, and stops the pod.
chapter: 10-finding-the-cause.md
solution:
  - run: sed -i 's|^{{wrong}}|{{right}}|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - run: |
      # This only ends the back-offs of the containers that have crashed.
      systemctl restart kubelet
check:
  - symptom: The API does not answer.
    run: kubectl get --raw /readyz --request-timeout 5s
