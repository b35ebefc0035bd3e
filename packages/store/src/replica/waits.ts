// The waits of a member. Most of their lengths follow from --election-timeout.
import { declareWait } from '@wherry/daemon';

export const HEARTBEAT = declareWait({
  id: 'raft-heartbeat',
  ms: 100,
  upstream: { source: 'vendor/go.etcd.io/raft/v3/raft.go, tickHeartbeat', length: '100 ms (--heartbeat-interval)' },
  standing: { kind: 'short' },
});

export const ELECTION_TIMEOUT = declareWait({
  id: 'raft-election-timeout',
  kind: 'silence',
  awaits: 'peer',
  setting: '--election-timeout',
  reason: 'a member heard no Raft leader',
  upstream: { source: 'vendor/go.etcd.io/raft/v3/raft.go, tickElection', length: '1 to 2 s (--election-timeout)' },
  standing: { kind: 'checked', experiment: 'store-election' },
});

export const FIRST_ELECTION = declareWait({
  id: 'raft-first-election',
  kind: 'retry',
  awaits: 'peer',
  setting: '--election-timeout',
  reason: 'a member waited to campaign',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/etcdserver/server.go, adjustTicks',
    length: 'up to 1 s after the start (--election-timeout)',
  },
  standing: { kind: 'checked', experiment: 'store-reconnect' },
});

export const NEXT_CAMPAIGN = declareWait({
  id: 'raft-next-campaign',
  kind: 'retry',
  awaits: 'peer',
  setting: '--election-timeout',
  reason: 'a member waited to campaign',
  upstream: { source: 'vendor/go.etcd.io/raft/v3/raft.go, tickElection', length: '1 to 2 s (--election-timeout)' },
  standing: { kind: 'checked', experiment: 'store-election' },
});

export const CHECK_QUORUM = declareWait({
  id: 'raft-check-quorum',
  kind: 'silence',
  awaits: 'peer',
  setting: '--election-timeout',
  reason: 'the Raft leader heard no quorum',
  upstream: { source: 'vendor/go.etcd.io/raft/v3/raft.go, tickHeartbeat', length: '1 to 2 s (--election-timeout)' },
  standing: { kind: 'unchecked', why: 'No request ends when a leader without a quorum steps down.' },
});

export const LEADER_TRANSFER = declareWait({
  id: 'raft-leader-transfer',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/etcdserver/server.go, TryLeadershipTransferOnShutdown',
    length: 'until the successor leads',
  },
  standing: { kind: 'short' },
});

export const REQUEST_TIMEOUT = declareWait({
  id: 'store-request-timeout',
  kind: 'timeout',
  reason: 'a request waited in the store until it timed out',
  setting: '5 s + 2 × --election-timeout',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/config/config.go, ReqTimeout',
    length: '7 s (5 s and twice --election-timeout)',
  },
  standing: { kind: 'checked', experiment: 'store-election' },
});

export const LEASE_EXPIRY = declareWait({
  id: 'store-lease-expiry',
  kind: 'silence',
  awaits: 'api',
  reason: 'a lease in the store was not renewed',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/lease/lessor.go, runLoop and Promote',
    length: "the lease's TTL, checked every 500 ms; a new leader adds --election-timeout",
  },
  standing: { kind: 'unchecked', why: 'The second that a new leader adds is too short for a comparison of runs.' },
});

export const PEER_DIAL = declareWait({
  id: 'peer-dial-timeout',
  upstream: {
    source: 'vendor/go.etcd.io/etcd/server/v3/config/config.go, PeerDialTimeout',
    length: '2 s (1 s and --election-timeout)',
  },
  standing: {
    kind: 'unchecked',
    why: 'The timeout of a dial has not been measured apart from the retransmissions of TCP.',
  },
});
