title: An upgrade is stuck at the first node
difficulty: medium
upgradable: true
machine: control-plane
complaint: |
  I upgraded {{machine}} to v1.37, and went on with {{second}}. Its drain ran for an hour, until I pressed Ctrl-C.
  Please finish the upgrade of {{second}}. The shop must stay protected from losing both its pods to a drain.
variants:
  - { budget: min-available 2, what: 'minAvailable 2, and the shop has only two pods' }
  - { budget: max-unavailable 0, what: maxUnavailable 0 }
fault:
  # These phases leave what "kubeadm upgrade apply" would, and do not wait for one pod after the other.
  - run: |
      kubectl taint node {{machine}} node-role.kubernetes.io/control-plane-
      kubectl -n shop create poddisruptionbudget web --selector app=web --{{budget}}
      kubectl cordon {{second}}
      sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update -o Dir::Etc::SourceList=sources.list.d/kubernetes.list -o Dir::Etc::SourceParts=-
      apt-get install -y --allow-change-held-packages kubeadm
      apt-mark hold kubeadm
      backup=/etc/kubernetes/tmp/kubeadm-backup-manifests-$(date +%F-%H-%M-%S)
      mkdir -p "$backup"
      cp /etc/kubernetes/manifests/kube-*.yaml "$backup"
      sed "s/^kubernetesVersion:.*/kubernetesVersion: $(cat /usr/local/lib/wherry-programs/next-version)/" /etc/kubernetes/kubeadm.yaml >/run/next.yaml
      server=$(pgrep -x kube-apiserver)
      for phase in 'upload-config kubeadm' 'addon kube-proxy' 'control-plane all'; do kubeadm init phase $phase --config /run/next.yaml; done
      rm /run/next.yaml
      # It would wait half a minute for its watches to end.
      [ ! -e /proc/$server ] || kill -KILL $server
  - until: kubectl get --raw /version | grep v1.37
signs:
  - run: kubectl get nodes
    shows: ^{{second}} +Ready,SchedulingDisabled .* v1.36
    means: The drain has cordoned the node, which still has the old kubelet.
  - run: kubectl drain {{second}} --pod-selector app=web --dry-run=server --timeout 1s
    shows: Cannot evict pod as it would violate the pod's disruption budget
    means: The API server refuses the eviction, and kubectl would try again for ever.
  - run: kubectl -n shop get poddisruptionbudgets
    shows: ^web +\S+ +\S+ +0 +
    means: The budget allows no disruption, although all pods are Ready. So waiting does not help.
hints:
  - Run "kubectl drain {{second}} --ignore-daemonsets" yourself, and read what it repeats.
  - Compare the PodDisruptionBudget in the namespace shop with the number of pods. Change it to allow one disruption.
  - >-
    Drain {{second}}, and go on there as for any node. Change the repository in /etc/apt/sources.list.d, install kubeadm,
    and run "kubeadm upgrade node". Install the kubelet, run "systemctl daemon-reload", restart the kubelet, and uncordon.
cause: |
  The PodDisruptionBudget "web" had {{what}}.
  A drain evicts pods, and the API server refuses each eviction that a budget does not allow. This one could never allow any.
chapter: ../operate/kubeadm-upgrade.md
solution:
  - run: |
      kubectl -n shop patch poddisruptionbudget web --type merge -p '{"spec": {"minAvailable": 1, "maxUnavailable": null}}'
      kubectl drain {{second}} --ignore-daemonsets
  - at: second
    run: |
      sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update -o Dir::Etc::SourceList=sources.list.d/kubernetes.list -o Dir::Etc::SourceParts=-
      apt-mark unhold kubeadm kubelet kubectl
      apt-get install -y kubeadm
      kubeadm upgrade node
      apt-get install -y kubelet kubectl
      apt-mark hold kubeadm kubelet kubectl
      systemctl daemon-reload
      systemctl restart kubelet
      kubectl uncordon {{second}}
check:
  - symptom: '{{second}} does not have the new version.'
    run: kubectl get node {{second}} -o jsonpath={.status.nodeInfo.kubeletVersion} | grep v1.37
  - symptom: The next drain would hang again, or could take all of the shop's pods at once.
    run: |
      kubectl -n shop get poddisruptionbudgets -o json |
        jq -e '.items | length > 0 and all(.status | .disruptionsAllowed > 0 and .desiredHealthy > 0)'
