title: New control plane hosts are too small to start on, and the old ones are removed
summary: >-
  A replaced API server had too little memory to start. Clients noticed nothing while the old one served them, so that
  one was removed too, and the API was gone.
description: |
  The hosts of a control plane were replaced one by one. The new hosts came up, but the components on them did not have
  the resources to start. Nobody noticed, because the old hosts served every request, until those were terminated too.
  Larger hosts ended the outage.

  Redundancy hides the failure of a replica from the clients, and so from an operator who looks only at the clients.
  Before the next replica is replaced, the last one must have shown that it is ready.
incident:
  where: Render, 2022
  source: https://status.render.com/incidents/djvkwj2jrb3m
  read: the whole postmortem, which is short.
  differences: >-
    The report does not say which components failed, or which resource they lacked. Here it is the memory of one API
    server of two. The dependency of Render's web traffic on the control plane's DNS is left out.
cluster: { apiservers: 2 }
steps:
  - fault: kill
    target: apiserver-2
    for: 10m
    name: replaced
  - fault: limit-memory
    target: apiserver-2
    memory: 40Mi
    for: 10m
    name: small
    phase: fault
    note: The second API server is moved to a host with too little memory.
  - stop: replaced
  - until: { fact: apiserver ran out of memory }
    name: failing
    phase: detection
    note: It is killed while it starts.
  - until: { fact: apiserver was restarted }
  - until: { writes: acknowledged }
    name: hidden
    phase: impact
    note: Clients notice nothing, since the first server has all their requests.
  - wait: 3s
  - fault: kill
    target: apiserver-1
    for: 10m
    name: terminated
    phase: fault
    note: The old host is terminated.
  - until: { writes: stopped }
  - assert: { writes: stopped }
    for: 12s
    phase: impact
    note: No API server is left.
  - stop: small
    name: enlarged
    phase: recovery
    note: The new host gets more memory, and its server starts after its back-off.
  - until: { writes: acknowledged }
    within: 120s
    name: recovered
  - stop: terminated
  - until: { fact: scheduler listed again, since: terminated }
    within: 300s
  - until: { fact: controller-manager listed again, since: terminated }
    within: 300s
expect:
  - name: longest time without an acknowledged write while one server fails to start
    measure: writeGap
    from: failing
    to: hidden
    atMost: 5s
  - name: from removing the old server until a write is acknowledged
    from: terminated
    to: recovered
    atLeast: 12s
