// The waits of the kernel under upstream's programs. tests/oracles/tcp compares their model with real sockets.
import { declareWait } from '../logging/declared-wait.ts';

const RETRANSMITS = { kind: 'timeout', awaits: 'network', reason: 'TCP waited to retransmit a lost packet' } as const;
const GIVES_UP = {
  kind: 'silence',
  awaits: 'network',
  reason: 'TCP waited for an acknowledgement until it gave up',
} as const;

export const RETRANSMISSION = declareWait({
  id: 'tcp-retransmission',
  ...RETRANSMITS,
  ms: 200,
  upstream: { source: 'Linux, net/ipv4/tcp_timer.c: tcp_retransmit_timer', length: '0.2 s, doubling up to 120 s' },
  standing: { kind: 'checked', experiment: 'tcp-scheduler-cut' },
});

export const RETRANSMISSION_BETWEEN_MEMBERS = declareWait({
  id: 'tcp-retransmission-between-members',
  ...RETRANSMITS,
  upstream: {
    source: 'etcd, server/etcdserver/api/rafthttp/stream.go: the streams outlive a partition',
    length: '0.2 s, doubling up to 120 s',
  },
  standing: { kind: 'checked', experiment: 'tcp-store-cut' },
});

export const RETRANSMISSION_UNDER_LOSS = declareWait({
  id: 'tcp-timeout-under-loss',
  ...RETRANSMITS,
  upstream: {
    source: 'Linux, net/ipv4/tcp_input.c: tcp_rtt_estimator',
    length: 'at least 0.2 s, and longer after round trips that included a retransmission',
  },
  standing: {
    kind: 'differs',
    why: 'TCP stalls as on Linux, but etcd sends heartbeats and entries on two connections and Wherry on one. Under packet loss an election can come some seconds sooner than on etcd.',
  },
});

/** The length of this wait is `retrans_time_ms` of ARP. */
export const WITHOUT_NEIGHBOUR = declareWait({
  id: 'tcp-without-neighbour',
  ...RETRANSMITS,
  ms: 1_000,
  upstream: {
    source: 'Linux, net/core/neighbour.c: neigh_timer_handler, and tcp_ld_RTO_revert in net/ipv4/tcp_ipv4.c',
    length: '1 s between requests of ARP; a dial fails after three',
  },
  standing: {
    kind: 'differs',
    why: 'After a node was unplugged for more than a minute, the official kubelet can report some seconds later than a simulated one. A real node that is alone on its bridge returns sooner.',
  },
});

/** A tail loss probe waits this long beyond two round trips, if several segments are in flight. */
export const LOSS_PROBE = declareWait({
  id: 'tcp-loss-probe',
  ms: 2,
  upstream: {
    source: 'Linux, net/ipv4/tcp_output.c: tcp_schedule_loss_probe',
    length: 'two round trips, and 0.2 s more for a single packet',
  },
  standing: { kind: 'short' },
});

export const SYN_RETRIES = declareWait({
  id: 'tcp-syn-retries',
  kind: 'timeout',
  awaits: 'network',
  reason: 'TCP waited to repeat the SYN of a new connection',
  upstream: {
    source: 'Linux, net/ipv4/tcp_timer.c: tcp_syn_linear_timeouts and tcp_syn_retries',
    length: '1 s five times, then doubling; it gives up after 131 s',
  },
  standing: { kind: 'checked', experiment: 'tcp-user-timeout' },
});

export const USER_TIMEOUT = declareWait({
  id: 'tcp-user-timeout',
  ...GIVES_UP,
  ms: 10_000,
  upstream: { source: 'google.golang.org/grpc/internal/transport/http2_client.go: SetTCPUserTimeout', length: '10 s' },
  standing: { kind: 'checked', experiment: 'tcp-user-timeout' },
});

export const KEEPALIVE = declareWait({
  id: 'tcp-keepalive',
  ...GIVES_UP,
  upstream: {
    source: 'client-go, transport/cache.go: KeepAlive; apiserver, pkg/server/secure_serving.go: defaultKeepAlivePeriod',
    length: '30 s in clients and etcd, and 3 min in the API server; then nine probes, 15 s apart',
  },
  standing: {
    kind: 'unchecked',
    why: 'A keepalive ends a connection only after 165 s. Its model is compared with the kernel at shorter settings.',
  },
});

/** The length of this wait is what `tcp_retries2` of 15 amounts to. */
export const RETRIES = declareWait({
  id: 'tcp-retries',
  ...GIVES_UP,
  ms: 924_600,
  upstream: { source: 'Linux, net/ipv4/tcp_timer.c: tcp_retries2', length: 'about 15 min' },
  standing: {
    kind: 'unchecked',
    why: 'It takes a partition of a quarter of an hour, and pings end most connections before.',
  },
});
