import type { UpstreamWait } from './upstream-wait.ts';

export const storeWaits: readonly UpstreamWait[] = [
  {
    name: 'raft-heartbeat',
    source: 'go.etcd.io/raft/v3/raft.go, tickHeartbeat',
    length: '100 ms (--heartbeat-interval)',
    reasons: [],
    check: { kind: 'short' },
  },
  {
    name: 'raft-election-timeout',
    source: 'go.etcd.io/raft/v3/raft.go, tickElection',
    length: '1 to 2 s (--election-timeout)',
    reasons: ['a member heard no Raft leader', 'a member waited to campaign'],
    check: { kind: 'checked', experiment: 'store-election' },
  },
  {
    name: 'raft-check-quorum',
    source: 'go.etcd.io/raft/v3/raft.go, tickHeartbeat',
    length: '1 to 2 s (--election-timeout)',
    reasons: ['the Raft leader heard no quorum'],
    check: {
      kind: 'unchecked',
      why: 'No request ends when a leader without a quorum steps down.',
    },
  },
  {
    name: 'raft-first-election',
    source: 'go.etcd.io/etcd/server/v3/etcdserver/server.go, adjustTicks',
    length: 'up to 1 s after the start (--election-timeout)',
    reasons: ['a member waited to campaign'],
    check: { kind: 'checked', experiment: 'store-reconnect' },
  },
  {
    name: 'raft-leader-transfer',
    source: 'go.etcd.io/etcd/server/v3/etcdserver/server.go, TryLeadershipTransferOnShutdown',
    length: 'until the successor leads',
    reasons: [],
    check: { kind: 'short' },
  },
  {
    name: 'store-request-timeout',
    source: 'go.etcd.io/etcd/server/v3/config/config.go, ReqTimeout',
    length: '7 s (5 s and twice --election-timeout)',
    reasons: ['a request waited in the store until it timed out'],
    check: { kind: 'checked', experiment: 'store-election' },
  },
  {
    name: 'read-index-retry',
    source: 'go.etcd.io/etcd/server/v3/etcdserver/v3_server.go, readIndexRetryTime',
    length: '500 ms',
    reasons: [],
    check: { kind: 'short' },
  },
  {
    name: 'watch-without-leader',
    source: 'go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc/interceptor.go, monitorLeader',
    length: '3 s (three times --election-timeout)',
    reasons: ['a member had no leader until it ended its watches'],
    check: {
      kind: 'unchecked',
      why: "The API server's retries hide from its clients when a member has ended a watch.",
    },
  },
  {
    name: 'store-lease-expiry',
    source: 'go.etcd.io/etcd/server/v3/lease/lessor.go, runLoop and Promote',
    length: "the lease's TTL, checked every 500 ms; a new leader adds --election-timeout",
    reasons: ['a lease in the store was not renewed'],
    check: {
      kind: 'unchecked',
      why: 'The second that a new leader adds is too short for a comparison of runs.',
    },
  },
  {
    name: 'peer-dial-timeout',
    source: 'go.etcd.io/etcd/server/v3/config/config.go, PeerDialTimeout',
    length: '2 s (1 s and --election-timeout)',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'The timeout of a dial has not been measured apart from the retransmissions of TCP.',
    },
  },
  {
    name: 'peer-redial',
    source: 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp/transport.go, DialRetryFrequency',
    length: '100 ms',
    reasons: [],
    check: { kind: 'short' },
  },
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
  {
    name: 'store-client-back-off',
    source: 'google.golang.org/grpc/backoff/backoff.go, DefaultConfig',
    length: '1 s, growing by 1.6 up to 2 min, with a jitter of a fifth',
    reasons: ['the API server backed off before it reconnected to the store'],
    check: { kind: 'checked', experiment: 'store-reconnect' },
  },
  {
    name: 'store-client-connect-timeout',
    source: 'google.golang.org/grpc/clientconn.go, minConnectTimeout',
    length: '20 s',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'A member that answers within the timeout is used at once, so the timeout shows only together with the back-off.',
    },
  },
  {
    name: 'store-client-keepalive',
    source: 'k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go, keepaliveTime and keepaliveTimeout',
    length: '30 s, then 10 s; 10 s for data that is not acknowledged',
    reasons: ['a connection to the store was silent until it timed out'],
    check: { kind: 'checked', experiment: 'store-keepalive' },
  },
  {
    name: 'store-client-retry',
    source: 'go.etcd.io/etcd/client/v3/options.go, defaultBackoffWaitBetween',
    length: '25 ms after a quorum of members has failed, for 100 attempts',
    reasons: [],
    check: { kind: 'short' },
  },
];
