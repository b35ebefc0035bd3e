import type { UpstreamWait } from './upstream-wait.ts';

export const storeWaits: readonly UpstreamWait[] = [
  {
    name: 'member-health-interval',
    source: 'go.etcd.io/etcd/server/v3/etcdserver/server.go, HealthInterval',
    length: '5 s',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'etcd refuses to add or remove a member until its peers have been connected for 5 s. Wherry accepts that as soon as they are connected.',
    },
  },
];
