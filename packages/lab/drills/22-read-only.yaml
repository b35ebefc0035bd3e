title: The cluster can be read, but not changed
difficulty: hard
controlPlanes: 3
machine: control-plane
complaint: |
  Every "kubectl apply" fails, while "kubectl get" works. A script of ours ran in a loop last night. We have stopped it
  and deleted what it wrote, but that did not help. The disks are not full.
fault:
  - at: control-planes
    run: sed -i -e /--quota-backend-bytes/d -e '/--data-dir=/a\    - --quota-backend-bytes=33554432' /etc/kubernetes/manifests/etcd.yaml
  - at: control-planes
    until: curl -s http://127.0.0.1:2381/metrics | awk '/^etcd_server_quota_backend_bytes/ && $2 == 33554432' | grep .
  - at: control-planes
    until: etcdctl endpoint health
  - until: |
      for round in $(seq 50); do head -c 750000 /dev/urandom | base64 | etcdctl put /reports/latest || break; done
      etcdctl alarm list | grep NOSPACE
  - until: etcdctl del /reports/latest
signs:
  - run: kubectl -n shop annotate service web tried="$(date +%s)" --overwrite
    shows: 'etcdserver: mvcc: database space exceeded'
    means: The refusal comes from etcd.
  - run: etcdctl alarm list
    shows: alarm:NOSPACE
    means: A member has reached its quota. Until the alarm is disarmed, all members refuse new data.
hints:
  - Try a write, and read who refuses it. Then run "etcdctl endpoint status --cluster -w table".
  - etcd keeps old revisions until a compaction, and the size of its file until a defragmentation.
  - Compact to the current revision, defragment every member, and then disarm the alarm.
cause: |
  The old revisions of one key had filled etcd's quota, which --quota-backend-bytes set to 32 MiB. Deleting a key only adds
  a revision. The alarm NOSPACE is replicated like data, so it also outlasts a restart.
chapter: 1-store.md
solution:
  - run: |
      etcdctl compaction --physical --command-timeout 60s "$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')"
      etcdctl defrag --cluster --command-timeout 60s
      etcdctl alarm disarm
check:
  - symptom: Writes are refused.
    run: kubectl -n shop annotate service web wherry.io/checked="$(date +%s%N)" --overwrite
