title: A node does not return after an update
difficulty: medium
machine: any
complaint: |
  Our update script ran on {{machine}} and reported no error, but the node is NotReady. Restarting things did not help.
variants:
  - file: /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
    right: /usr/bin/kubelet
    wrong: /usr/local/sbin/kubelet
    message: status=203/EXEC
    meaning: systemd could not even execute the program.
  - file: /etc/default/kubelet
    right: KUBELET_EXTRA_ARGS=
    wrong: KUBELET_EXTRA_ARGS=--network-plugin=cni
    message: 'unknown flag: --network-plugin'
    meaning: The kubelet gets a flag that it no longer has.
fault:
  - run: |
      sed -i 's|{{right}}|{{wrong}}|' {{file}}
      systemctl daemon-reload
      systemctl restart kubelet
signs:
  - run: kubectl describe node {{machine}}
    shows: Ready +Unknown .*Kubelet stopped posting node status
    means: The control plane hears nothing from the kubelet.
  - run: systemctl status kubelet
    shows: 'Active: activating \(auto-restart\)'
    means: The kubelet fails at each start, and systemd tries again.
  - run: journalctl -u kubelet --since -2min
    shows: '{{message}}'
    means: '{{meaning}}'
hints:
  - What do "systemctl status kubelet" and "journalctl -u kubelet" say on {{machine}}?
  - '"systemctl cat kubelet" shows all the files from which its command line is made.'
  - >-
    Look for "{{wrong}}" in {{file}}.
    Correct it, run "systemctl daemon-reload", and restart the kubelet.
cause: |
  {{file}} on {{machine}} had "{{wrong}}"
  in the place of "{{right}}". "systemctl restart" succeeded all the same, since it does not wait for the kubelet.
chapter: 10-finding-the-cause.md#when-a-node-is-notready
solution:
  - run: |
      sed -i 's|{{wrong}}|{{right}}|' {{file}}
      systemctl daemon-reload
      systemctl restart kubelet
check:
  - symptom: '{{machine}} is not Ready.'
    run: kubectl get node {{machine}} | grep -w Ready
