title: New pods stay Pending after a successful upgrade
difficulty: medium
upgradable: true
machine: control-plane
complaint: |
  I upgraded {{machine}} to v1.37, and kubeadm said SUCCESS. The nodes are planned for next week. But the shop's rollout hangs.
  Please stay on the new version, and make sure that the next upgrade does not do this again.
variants:
  - { flag: port, value: '0' }
  - { flag: address, value: 127.0.0.1 }
fault:
  # These phases leave what "kubeadm upgrade apply" would, and do not wait for one pod after the other.
  - run: |
      sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update -o Dir::Etc::SourceList=sources.list.d/kubernetes.list -o Dir::Etc::SourceParts=-
      apt-get install -y --allow-change-held-packages kubeadm
      apt-mark hold kubeadm
      backup=/etc/kubernetes/tmp/kubeadm-backup-manifests-$(date +%F-%H-%M-%S)
      mkdir -p "$backup"
      cp /etc/kubernetes/manifests/kube-*.yaml "$backup"
      sed "s/^kubernetesVersion:.*/kubernetesVersion: $(cat /usr/local/lib/wherry-programs/next-version)/" /etc/kubernetes/kubeadm.yaml >/run/next.yaml
      sed -i '/^kind: ClusterConfiguration/a scheduler: { extraArgs: [{ name: {{flag}}, value: "{{value}}" }] }' /run/next.yaml
      server=$(pgrep -x kube-apiserver)
      for phase in 'upload-config kubeadm' 'addon kube-proxy' 'control-plane all'; do kubeadm init phase $phase --config /run/next.yaml; done
      rm /run/next.yaml
      # It would wait half a minute for its watches to end.
      [ ! -e /proc/$server ] || kill -KILL $server
  - until: kubectl get --raw /version | grep v1.37
  - until: grep 'unknown flag' /var/log/pods/*/kube-scheduler/*.log
  - until: kubectl -n shop rollout restart deployment web
signs:
  - run: kubectl -n shop describe pods --show-events=true
    shows: ^Node:\s+<none>
    means: The pod has no node, and no event says why.
  - run: kubectl -n kube-system logs kube-scheduler-{{machine}}
    shows: 'unknown flag: --{{flag}}'
    means: The new scheduler exits at each start.
  - run: kubectl -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration}
    shows: 'name: {{flag}}$'
    means: The flag is in the configuration from which every upgrade writes the manifests.
hints:
  - Which component gives a pod its node? Read the log of its pod in kube-system.
  - Compare its manifest with the former one, which kubeadm has kept in /etc/kubernetes/tmp. Where did kubeadm get the difference?
  - Remove --{{flag}} from the manifest, and from scheduler.extraArgs in the ConfigMap kubeadm-config.
cause: |
  The ConfigMap kubeadm-config had the flag --{{flag}} for the scheduler, which lost it many versions ago. An administrator had then
  removed it only from the manifest, and the upgrade wrote it there again. kubeadm did not roll back, because it waits only
  for the pod's phase Running, which a pod in a crash loop has too.
chapter: ../operate/kubeadm-upgrade.md
solution:
  - run: |
      kubectl -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration} >/root/cluster.yaml
      sed -i '/- name: {{flag}}$/,+1d' /root/cluster.yaml
      kubeadm init phase upload-config kubeadm --config /root/cluster.yaml
      kubeadm init phase control-plane scheduler --config /root/cluster.yaml
check:
  - symptom: The shop's rollout has not ended.
    run: kubectl -n shop rollout status deployment web --watch=false | grep 'successfully rolled out'
  - symptom: Not all of the control plane has the new version.
    run: "! grep 'image: .*/kube-.*:v1.36' /etc/kubernetes/manifests/*"
  - symptom: It works now, but the next upgrade would break it again.
    run: |
      configuration=$(kubectl -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration})
      ! grep -E '^[^#]*name: \W?{{flag}}\b' <<<"$configuration"
