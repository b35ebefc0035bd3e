title: A node is NotReady since an audit
difficulty: medium
machine: any
complaint: |
  The auditors had us review who may talk to {{machine}}. Since then the node is NotReady.
  Please repair it without opening anything to strangers.
variants:
  - { wrong: /etc/kubernetes/pki/client-ca.crt }
  - { wrong: /etc/kubernetes/ca.crt }
fault:
  - run: |
      sed -i 's|/etc/kubernetes/pki/ca.crt|{{wrong}}|' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
signs:
  - run: kubectl describe node {{machine}}
    shows: Ready +Unknown .*Kubelet stopped posting node status
    means: The control plane hears nothing from the kubelet.
  - run: systemctl status kubelet
    shows: 'Active: activating \(auto-restart\)'
    means: The kubelet fails at each start, and systemd tries again.
  - run: journalctl -u kubelet --since -2min
    shows: 'failed to run Kubelet: open {{wrong}}.*no such file or directory'
    means: Its last line names the file that it misses.
hints:
  - Does the kubelet run on {{machine}}? Read its last lines in "journalctl -u kubelet".
  - Where does it get that path? "systemctl cat kubelet" leads to its configuration file.
  - >-
    clientCAFile in /var/lib/kubelet/config.yaml must name the cluster's CA, which is in /etc/kubernetes/pki.
    Then restart the kubelet.
cause: |
  clientCAFile in /var/lib/kubelet/config.yaml on {{machine}} was {{wrong}}, which does not exist.
  The kubelet verifies its clients with that CA, the API server among them, and does not start without it.
chapter: 10-finding-the-cause.md#when-a-node-is-notready
solution:
  - run: |
      sed -i 's|{{wrong}}|/etc/kubernetes/pki/ca.crt|' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
check:
  - symptom: '{{machine}} is not Ready.'
    run: kubectl get node {{machine}} | grep -w Ready
  - symptom: The API server cannot get logs from {{machine}}.
    run: kubectl get --raw /api/v1/nodes/{{machine}}/proxy/pods >/dev/null
  - symptom: Strangers can list the pods of {{machine}}.
    run: curl -sk -o /dev/null -w '%{http_code}' https://{{machineAddress}}:10250/pods | grep '40[13]'
