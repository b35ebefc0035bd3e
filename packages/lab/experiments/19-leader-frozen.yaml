title: The leading scheduler is frozen for 20 seconds, and wakes up
learn: |
  A frozen process does not notice that time passes. Its Lease expires and a standby takes over; when it resumes, it
  briefly believes that it still leads. Its writes to objects that changed in the meantime are rejected, because each
  write carries a resourceVersion. It then reads the Lease, sees another holder, and restarts as a candidate.
cluster: { stores: 1, schedulers: 2 }
steps:
  - until: { leader: scheduler }
  - wait: [1s, 2s]
  - fault: pause
    target: scheduler-leader
    for: 120s
    as: frozen
  - until: { leader: scheduler, other: true }
    as: led
  - wait: 3s
  - mend: frozen
    as: awake
  - until: { event: '^scheduler.*: starting anew', happened: true }
  - until: { leader: scheduler, other: true }
    as: one
    note: only one leads in the end
expect:
  - what: until the standby leads
    from: frozen
    to: led
    atLeast: { upstream: 10s, fast: 2s }
    atMost: { upstream: 20s, fast: 10s }
    upstream: a lease of 15 s, checked every 2 s
    source: https://kubernetes.io/docs/concepts/architecture/leases/
