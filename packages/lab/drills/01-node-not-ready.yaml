title: A node is NotReady after maintenance
difficulty: easy
machine: any
complaint: |
  Somebody worked on {{machine}} last night, and since then it is NotReady. The shop still answered when I last looked.
  Please bring the node back, so that it also survives the next reboot.
variants:
  - { stop: disable --now, state: disabled, undo: enable }
  - { stop: mask --now, state: masked, undo: unmask }
fault:
  - run: systemctl {{stop}} kubelet
signs:
  - run: kubectl describe node {{machine}}
    shows: Ready +Unknown .*Kubelet stopped posting node status
    means: The node did not report a problem. It reports nothing at all.
  - run: systemctl status kubelet
    shows: 'Active: inactive \(dead\)'
    means: The kubelet was stopped. One that crashes would be "activating (auto-restart)".
  - run: systemctl is-enabled kubelet
    shows: ^{{state}}$
    means: A reboot would not start it either.
hints:
  - Read the conditions in "kubectl describe node {{machine}}". Which program writes them?
  - That program is no pod. Ask systemd about it, on {{machine}}.
  - The unit kubelet is stopped and {{state}}. Run "systemctl {{undo}} kubelet", and start it.
cause: |
  The unit kubelet on {{machine}} was stopped and {{state}}. Its containers ran on, but nothing renewed the node's Lease,
  so after 50 seconds the controller-manager set the node's conditions to Unknown.
chapter: 9-failures.md#a-node-goes-silent
solution:
  - run: |
      systemctl {{undo}} kubelet
      systemctl start kubelet
check:
  - symptom: '{{machine}} is not Ready.'
    run: kubectl get node {{machine}} | grep -w Ready
  - symptom: '{{machine}} would be NotReady again after a reboot.'
    run: systemctl is-enabled kubelet
