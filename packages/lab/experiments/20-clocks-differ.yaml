title: A standby's clock is an hour ahead, and then runs too fast
summary: >-
  A standby scheduler's clock was an hour ahead, which did no harm. Then it ran ten times too fast, so the Lease seemed
  expired, and two schedulers led at once.
description: |
  A Lease states its duration, and a standby measures it on its own clock from when it last saw a renewal. Clock skew
  therefore does not matter, but clock rate does: at ten times the speed, a 15-second Lease seems to expire after 1.5
  seconds, and the standby takes over from a healthy leader. That one leads on until its renew deadline, and exits.
cluster: { schedulers: 2 }
steps:
  - until: { leader: scheduler }
  - fault: clock
    target: scheduler-followers
    skew: 1h
    for: 60s
    name: skewed
  - assert: { leader: scheduler, changed: false }
    for: 8s
    phase: impact
    note: The same scheduler still leads.
  - stop: skewed
  - fault: clock
    target: scheduler-followers
    rate: 10
    for: 60s
    name: fast
  - until: { run: status, matches: 'scheduler-1 .* yes .*\nscheduler-2 .* yes ' }
    name: deposed
    note: two leaders
  - stop: fast
  - until: { fact: scheduler was restarted }
  - until: { leader: scheduler, changed: true }
expect:
  - name: until the standby with the fast clock leads
    from: fast
    to: deposed
    atMost: 15s
    upstream: leases tolerate skew, but not different rates
    source: https://pkg.go.dev/k8s.io/client-go/tools/leaderelection
