title: The leading scheduler is frozen for 20 seconds, and wakes up
learn: |
  A frozen process does not know that time has passed. While it stands still its lease runs out and a standby takes over; when
  it wakes up, it believes for a moment that it still leads. What it then writes is refused where the objects have changed
  meanwhile, because each write names the version it rests on. It looks at its lease, finds another name, and begins anew.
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
    upstream: a lease of 15 s, looked at every 2 s
    source: https://kubernetes.io/docs/concepts/architecture/leases/
