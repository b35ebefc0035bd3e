title: The shop was deleted by mistake
difficulty: hard
machine: control-plane
complaint: |
  I thought that I was on the test cluster, and deleted the namespace shop. We have no manifests of what was in it.
  There should be some kind of backup in /var/backups on {{machine}}.
fault:
  - run: |
      mkdir -p /var/backups
      etcdctl snapshot save /var/backups/nightly.db
      kubectl delete namespace shop
signs:
  - run: kubectl get namespace shop
    shows: namespaces "shop" not found
    means: The API cannot undo a deletion.
  - run: etcdutl snapshot status /var/backups/nightly.db -w json
    shows: '"totalKey":[1-9]'
    means: The backup is a snapshot of etcd, and can be read.
hints:
  - The file is a snapshot of etcd. "etcdutl snapshot --help" shows what can be done with it.
  - A restore writes a new data directory. etcd.yaml says which one etcd uses. Move a manifest away to stop its pod.
  - >-
    Stop the whole control plane. Restore to an empty --data-dir, with the --name, --initial-advertise-peer-urls and
    --initial-cluster of etcd.yaml. Add --bump-revision 1000000 and --mark-compacted, or CoreDNS and kube-proxy keep their
    newer state. Start the control plane, and restart the kubelets, which remember the deleted pods.
cause: |
  The namespace was deleted, and only the snapshot still had its objects. A restore takes the whole cluster back in time,
  and every cache is then newer than etcd. --bump-revision and --mark-compacted make all watchers list again.
chapter: 1-store.md
solution:
  - at: control-planes
    run: mv /etc/kubernetes/manifests/*.yaml /root/
  - at: control-planes
    until: "! ps -e -o comm= | grep -E '^(etcd|kube-(apiserver|scheduler|controller))$'"
  - at: control-planes
    run: |
      mv /var/lib/etcd "/var/lib/etcd.$(date +%s)"
      etcdutl snapshot restore /var/backups/nightly.db --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted \
        --name "$(hostname)" --initial-advertise-peer-urls "https://$(hostname -i):2380" \
        --initial-cluster {{peers}}
      mv /root/etcd.yaml /root/kube-*.yaml /etc/kubernetes/manifests/
  - at: all
    run: systemctl restart kubelet
check:
  - symptom: The shop's data is not there.
    run: kubectl -n shop get configmap/prices secret/payments
