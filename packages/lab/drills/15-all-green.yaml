title: Everything is Ready, and requests time out
difficulty: hard
machine: worker
complaint: |
  Requests to the shop time out, except from a shell on {{machine}}. Every node and every pod is Ready, and I find no error in any log.
  The machines got the company's standard settings today.
variants:
  - apply: |
      mkdir -p /etc/sysctl.d
      echo 'net.ipv4.ip_forward = 0' >/etc/sysctl.d/99-standard.conf
      sysctl --load /etc/sysctl.d/99-standard.conf
    look: sysctl net.ipv4.ip_forward
    message: ip_forward = 0
    what: net.ipv4.ip_forward was set to 0, by /etc/sysctl.d/99-standard.conf (the CNI plugin sets it to 1 for the next new pod)
    advice: Set it to 1 with sysctl, and remove the file in /etc/sysctl.d that sets it to 0.
    undo: |
      rm /etc/sysctl.d/99-standard.conf
      sysctl net.ipv4.ip_forward=1
  - apply: nft 'table inet standard { chain forward { type filter hook forward priority 0; policy drop; }; }'
    look: nft list chains
    message: hook forward .*policy drop
    what: the nftables table "standard" dropped all forwarded packets
    advice: Delete the table whose chain drops the packets.
    undo: nft delete table inet standard
fault:
  - run: '{{apply}}'
signs:
  - at: second
    run: curl -sS -m 2 "$(kubectl -n shop get pods -l app=web -o 'jsonpath={.items[0].status.podIP}'):8080"
    shows: ^curl. \((7|28)\)
    means: The pod's own address fails too, so neither DNS nor the proxy is the cause.
  - run: '{{look}}'
    shows: '{{message}}'
    means: The pod's node does not forward packets.
hints:
  - Leave out one layer at a time. Try the Service's address, a pod's address and the node's address, from both machines.
  - A node is the router of its pods. What does Linux need to pass a packet from one interface to another?
  - Run "{{look}}" on {{machine}}. {{advice}}
cause: |
  On {{machine}}, {{what}}.
  A node forwards every packet of its pods but those from and to itself. The kubelet's probes are of that kind, so they notice nothing.
chapter: 7-services.md
solution:
  - run: '{{undo}}'
check:
  - symptom: The shop does not answer {{second}}.
    at: second
    run: curl -fsS -m 2 "$(kubectl -n shop get service web -o 'jsonpath={.spec.clusterIP}')"
