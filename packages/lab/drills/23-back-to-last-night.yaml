title: Three control planes must go back to a backup
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  A clean-up job has deleted the shop's ConfigMaps and Secrets, and we have no other copy of them than the nightly backup.
  That is in /var/backups on {{machine}}. Afterwards we need all three control planes again.
  scp copies files between the machines.
fault:
  - at: control-planes
    run: mkdir -p /var/backups
  - run: |
      etcdctl snapshot save /var/backups/nightly.db
      kubectl -n shop delete configmaps,secrets --all
signs:
  - run: kubectl -n shop get configmap prices
    shows: configmaps "prices" not found
    means: Replication is no backup. All three members have applied the deletion.
  - run: etcdutl snapshot status /var/backups/nightly.db -w json
    shows: '"totalKey":[1-9]'
    means: The backup is a snapshot of etcd, and can be read.
hints:
  - A restored member belongs to a new cluster, and cannot talk to the old ones. So all must be restored, from the same file.
  - Without further flags, "etcdutl snapshot restore" makes a cluster of one. Three of those would drift apart.
  - >-
    Copy the file to the others, and stop all control planes. Restore on each to an empty --data-dir, with its own --name and
    --initial-advertise-peer-urls, and the same --initial-cluster. Add --bump-revision 1000000 and --mark-compacted, or CoreDNS
    and kube-proxy keep their newer state. Start the control planes, and restart the kubelets.
cause: |
  The objects were deleted, and only the snapshot still had them. A restore writes a new membership into each data directory,
  so each must be told of all three members. --bump-revision and --mark-compacted make all watchers list again.
chapter: 1-store.md
solution:
  - run: |
      scp /var/backups/nightly.db {{second}}:/var/backups/
      scp /var/backups/nightly.db {{third}}:/var/backups/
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
