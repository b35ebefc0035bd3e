title: Nothing can be changed, and the answers differ
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  We restored all three control planes from a backup last night. One did not start, until a colleague switched something off.
  Now every change fails. And when I ask for the shop's ConfigMap "prices", coffee costs 4.10 or 9.10.
fault:
  - run: |
      mkdir -p /var/backups
      etcdctl snapshot save /var/backups/nightly.db
      systemd-run --unit backup-server --collect busybox httpd -f -p {{machineAddress}}:8099 -h /var/backups
  - at: others
    until: curl -fsS --create-dirs -o /var/backups/nightly.db http://{{machineAddress}}:8099/nightly.db
  - run: |
      systemctl stop backup-server
      LC_ALL=C sed -Ei 's/(coffee.{2,3})4\.10/\19.10/g' /var/backups/nightly.db
  # A kubelet would wait for the answers of an API server without etcd before it starts a pod.
  - at: control-planes
    run: |
      mv /etc/kubernetes/manifests/{etcd,kube-apiserver}.yaml /root/
      pkill -KILL -x 'etcd|kube-apiserver'
  - at: control-planes
    until: "! pgrep -x 'etcd|kube-apiserver'"
  - at: control-planes
    run: |
      rm -r /var/lib/etcd
      etcdutl snapshot restore /var/backups/nightly.db --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted --skip-hash-check \
        --name "$(hostname)" --initial-advertise-peer-urls "https://$(hostname -i):2380" \
        --initial-cluster {{peers}}
      rm /var/backups/nightly.db
      sed -i -e /corrupt-check-time/d -e '/--data-dir=/a\    - --experimental-corrupt-check-time=10s' /root/etcd.yaml
  # These two start first, so that one of them leads. The check takes the leader's data to be right.
  - at: others
    run: mv /root/{etcd,kube-apiserver}.yaml /etc/kubernetes/manifests/
  - at: others
    until: etcdctl endpoint health
  - run: |
      sed -Ei 's/(InitialCorruptCheck|initial-corrupt-check)=true/\1=false/' /root/etcd.yaml
      mv /root/{etcd,kube-apiserver}.yaml /etc/kubernetes/manifests/
signs:
  - run: kubectl -n shop annotate service web tried="$(date +%s)" --overwrite
    shows: 'etcdserver: corrupt cluster'
    means: The refusal comes from etcd.
  - at: second
    run: etcdctl alarm list
    shows: alarm:CORRUPT
    means: The leader has compared the members' hashes, and found a difference. Until the alarm is disarmed, all refuse writes.
  - at: second
    run: etcdctl endpoint hashkv --cluster | sort -k2 | uniq --unique --skip-fields 1
    shows: ^https://{{machineAddress}}:2379,
    means: Two members have the same hash, and this one has another.
hints:
  - Try a write, and read who refuses it. Then run "etcdctl alarm list".
  - An alarm that is only disarmed comes back. "etcdctl endpoint hashkv --cluster" shows which member differs from the other two.
  - >-
    On {{machine}}, stop etcd and the API server, which has the wrong data in its cache. On another machine, run
    "etcdctl member remove" and "etcdctl member add" for it. Start both again, etcd on an empty directory, with
    --initial-cluster-state=existing and the --initial-cluster that was printed. Then disarm the alarm.
cause: |
  The copy of the backup on {{machine}} was damaged, and was restored with --skip-hash-check. That member's check at its start
  noticed it, and was switched off. Raft keeps the logs equal, and never compares the data that they are applied to.
  Only the periodic check did, which --experimental-corrupt-check-time enables, and it raised the alarm CORRUPT.
chapter: 1-store.md
solution:
  - run: mv /etc/kubernetes/manifests/{etcd,kube-apiserver}.yaml /root/
  - until: "! pgrep -x 'etcd|kube-apiserver'"
  - at: second
    until: etcdctl member remove "$(etcdctl member list | grep {{machine}} | cut -d, -f1)"
  - at: second
    until: etcdctl member add {{machine}} --peer-urls https://{{machineAddress}}:2380
  - run: |
      mv /var/lib/etcd "/var/lib/etcd.$(date +%s)"
      sed -Ei -e 's/(InitialCorruptCheck|initial-corrupt-check)=false/\1=true/' -e /--initial-cluster-state/d \
        -e 's|--initial-cluster=.*|--initial-cluster={{peers}}\n    - --initial-cluster-state=existing|' /root/etcd.yaml
      mv /root/{etcd,kube-apiserver}.yaml /etc/kubernetes/manifests/
  - at: second
    until: etcdctl alarm disarm
  - at: all
    run: |
      # This only ends the back-offs of the containers that have crashed.
      systemctl restart kubelet
check:
  - symptom: Writes are refused.
    run: kubectl -n shop annotate service web wherry.io/checked="$(date +%s%N)" --overwrite
  - symptom: An API server does not answer that coffee costs 4.10.
    at: control-planes
    run: kubectl --server "https://$(hostname -i):6443" -n shop get configmaps -o 'jsonpath={..data.coffee}' | grep -x 4.10
  - symptom: The three control planes do not have the same data, so writes will be refused again.
    run: |
      revision=$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
      hashes=$(etcdctl endpoint hashkv --cluster --rev "$revision" -w json)
      jq -e 'map(.HashKV.hash) | unique | length == 1' <<<"$hashes"
