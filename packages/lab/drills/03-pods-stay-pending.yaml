title: A new pod stays Pending
difficulty: easy
machine: control-plane
complaint: |
  I restarted the shop with "kubectl rollout restart", and the rollout does not end. The new pod is Pending,
  although the node is almost idle.
variants:
  - { wrong: kube-schedular }
  - { wrong: scheduler }
fault:
  - run: sed -i 's|- kube-scheduler$|- {{wrong}}|' /etc/kubernetes/manifests/kube-scheduler.yaml
  - until: '! pgrep -x kube-scheduler'
  - run: kubectl -n shop rollout restart deployment web
signs:
  - run: kubectl -n shop describe pods --show-events=true
    shows: ^Node:\s+<none>
    means: The pod has no node. A scheduler that found none would have said why, in an event.
  - run: kubectl -n kube-system get pods
    shows: kube-scheduler-\S+ +0/1 +(CrashLoopBackOff|RunContainerError|StartError)
    means: The scheduler does not run.
  - run: kubectl -n kube-system describe pod kube-scheduler-{{machine}}
    shows: 'exec: "{{wrong}}": executable file not found in \$PATH'
    means: The runtime cannot start the command, so the container has no log.
hints:
  - Describe the pod. Has it a node, or an event? Which component gives it both?
  - Look at that component's pod in kube-system. If its log is empty, describe it.
  - The command in /etc/kubernetes/manifests/kube-scheduler.yaml is wrong.
cause: |
  The command in /etc/kubernetes/manifests/kube-scheduler.yaml was "{{wrong}}", which the image does not have.
  Without a scheduler, new pods get neither a node nor an event.
chapter: 5-scheduler.md
solution:
  - run: sed -i 's|- {{wrong}}$|- kube-scheduler|' /etc/kubernetes/manifests/kube-scheduler.yaml
check:
  - symptom: The shop's rollout has not ended.
    run: kubectl -n shop rollout status deployment web --watch=false | grep 'successfully rolled out'
