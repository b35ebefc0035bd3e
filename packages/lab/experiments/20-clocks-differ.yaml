title: A standby's clock is an hour ahead, and then runs too fast
learn: |
  A lease says how long it lasts, and a standby measures that on its own clock from the moment it saw the last renewal. What time it
  believes it to be does not matter. How fast its time passes does: at ten times the speed, a lease of fifteen seconds seems over
  after one and a half, and it takes over from a leader that is well.
cluster: { schedulers: 2 }
steps:
  - until: { leader: scheduler }
  - fault: clock
    target: scheduler-followers
    skew: 1h
    for: 60s
    as: skewed
  - holds: { leader: scheduler, other: false }
    for: 8s
    note: nothing happens
  - mend: skewed
  - fault: clock
    target: scheduler-followers
    rate: 10
    for: 60s
    as: fast
  - until: { leader: scheduler, other: true }
    as: deposed
  - mend: fast
expect:
  - what: until the hasty standby leads
    from: fast
    to: deposed
    atMost: 15s
    upstream: leases tolerate skew, but not different rates
    source: https://pkg.go.dev/k8s.io/client-go/tools/leaderelection
