title: How long does the API server serve after SIGTERM?
description: |
  It goes on for its shutdown delay, and then ends its watches within their grace period.

  wherry lab run apiserver-shutdown.yaml --official all --set delay=2s,9s
parameters: { delay: 2s }
cluster:
  failures: upstream
  kubeApiserverArg: ['shutdown-delay-duration={{delay}}', shutdown-watch-termination-grace-period=1s]
steps:
  - { wait: 2s, name: before }
  - run: up --kube-apiserver-arg event-ttl=2h
  - { until: { fact: a watch ended }, name: closed }
expect:
  - { name: until watches end, from: before, to: closed }
