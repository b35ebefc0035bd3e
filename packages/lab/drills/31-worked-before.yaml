title: The pipeline fails since the upgrade
difficulty: medium
upgradable: true
machine: control-plane
complaint: |
  I upgraded {{machine}} to v1.37 without an error. Since then this step of our pipeline fails, which had worked for years:
    {{step}}
  We cannot change the pipeline. Please make it work, also after the next upgrade.
variants:
  - flag: token-auth-file
    value: /etc/kubernetes/pki/tokens.csv
    prepare: echo pipeline-example-token,pipeline,1001 >/etc/kubernetes/pki/tokens.csv
    step: curl -fsSk --oauth2-bearer pipeline-example-token https://{{machineAddress}}:6443/api
    error: 'returned error: 401'
    meaning: The API server no longer knows this token.
  - flag: service-node-port-range
    value: 8000-32767
    prepare: ''
    step: kubectl create service nodeport preview --tcp 80 --node-port 8080 --dry-run=server
    error: provided port is not in the valid range. The range of valid ports is 30000-32767
    meaning: The API server has the default range of node ports.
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
      sed -i '/- kube-apiserver$/a\    - --{{flag}}={{value}}' "$backup/kube-apiserver.yaml"
      {{prepare}}
      server=$(pgrep -x kube-apiserver)
      for phase in 'upload-config kubeadm' 'addon kube-proxy' 'control-plane all'; do kubeadm init phase $phase --config /run/next.yaml; done
      rm /run/next.yaml
      # It would wait half a minute for its watches to end.
      [ ! -e /proc/$server ] || kill -KILL $server
  - until: kubectl get --raw /version | grep v1.37
signs:
  - run: '{{step}}'
    shows: '{{error}}'
    means: '{{meaning}}'
  - run: diff /etc/kubernetes/tmp/kubeadm-backup-manifests-*/kube-apiserver.yaml /etc/kubernetes/manifests/
    shows: ^< +- --{{flag}}=
    means: The manifest from before the upgrade has a flag that the new one lacks.
hints:
  - Run the step on {{machine}}. Which program refuses it, and which of its settings decides that?
  - An upgrade writes new manifests, and keeps the former ones in /etc/kubernetes/tmp. Compare them.
  - >-
    The API server needs --{{flag}}={{value}} again. Add it to the manifest,
    and for the next upgrade to apiServer.extraArgs in the ConfigMap kubeadm-config.
cause: |
  An administrator had added --{{flag}} to /etc/kubernetes/manifests/kube-apiserver.yaml by hand.
  An upgrade writes the manifests anew from the ConfigMap kubeadm-config, and so drops every such edit without a warning.
  "kubeadm upgrade diff" shows that beforehand.
chapter: ../operate/kubeadm-upgrade.md
solution:
  - run: |
      kubectl -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration} >/root/cluster.yaml
      sed -i '/^apiServer:/a\  extraArgs: [{ name: {{flag}}, value: {{value}} }]' /root/cluster.yaml
      kubeadm init phase upload-config kubeadm --config /root/cluster.yaml
      kubeadm init phase control-plane apiserver --config /root/cluster.yaml
check:
  - symptom: The pipeline's step fails.
    run: '{{step}}'
  - symptom: The API server does not have the new version.
    run: kubectl get --raw /version | grep v1.37
  - symptom: It works now, but the next upgrade would break it again.
    run: kubectl -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration} | grep -e {{flag}}
