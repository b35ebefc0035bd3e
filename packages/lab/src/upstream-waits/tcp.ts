import type { UpstreamWait } from './upstream-wait.ts';

const RETRANSMISSION = 'TCP waited to retransmit a lost packet';
const SYN = 'TCP waited to repeat the SYN of a new connection';
const GIVING_UP = 'TCP waited for an acknowledgement until it gave up';

/** The waits of the kernel under upstream's programs. tests/oracles/tcp compares their model with real sockets. */
export const tcpWaits: readonly UpstreamWait[] = [
  {
    name: 'tcp-retransmission',
    source: 'Linux, net/ipv4/tcp_timer.c: tcp_retransmit_timer',
    length: '0.2 s, doubling up to 120 s',
    reasons: [RETRANSMISSION],
    check: { kind: 'checked', experiment: 'tcp-scheduler-cut' },
  },
  {
    name: 'tcp-retransmission-between-members',
    source: 'etcd, server/etcdserver/api/rafthttp/stream.go: the streams outlive a partition',
    length: '0.2 s, doubling up to 120 s',
    reasons: [RETRANSMISSION],
    check: { kind: 'checked', experiment: 'tcp-store-cut' },
  },
  {
    name: 'tcp-timeout-under-loss',
    source: 'Linux, net/ipv4/tcp_input.c: tcp_rtt_estimator',
    length: 'at least 0.2 s, and longer after round trips that included a retransmission',
    reasons: [RETRANSMISSION],
    check: {
      kind: 'differs',
      why: 'TCP stalls as on Linux, but etcd sends heartbeats and entries on two connections and Wherry on one. Under packet loss an election can come some seconds sooner than on etcd.',
    },
  },
  {
    name: 'tcp-loss-probe',
    source: 'Linux, net/ipv4/tcp_output.c: tcp_schedule_loss_probe',
    length: 'two round trips, and 0.2 s more for a single packet',
    reasons: [RETRANSMISSION],
    check: { kind: 'short' },
  },
  {
    name: 'tcp-syn-retries',
    source: 'Linux, net/ipv4/tcp_timer.c: tcp_syn_linear_timeouts and tcp_syn_retries',
    length: '1 s five times, then doubling; it gives up after 131 s',
    reasons: [SYN],
    check: { kind: 'checked', experiment: 'tcp-user-timeout' },
  },
  {
    name: 'tcp-user-timeout',
    source: 'google.golang.org/grpc/internal/transport/http2_client.go: SetTCPUserTimeout',
    length: '10 s',
    reasons: [GIVING_UP],
    check: { kind: 'checked', experiment: 'tcp-user-timeout' },
  },
  {
    name: 'tcp-without-neighbour',
    source: 'Linux, net/core/neighbour.c: neigh_timer_handler, and tcp_ld_RTO_revert in net/ipv4/tcp_ipv4.c',
    length: '1 s between requests of ARP; a dial fails after three',
    reasons: [RETRANSMISSION, SYN],
    check: {
      kind: 'differs',
      why: 'After a node was unplugged for more than a minute, the official kubelet can report some seconds later than a simulated one. A real node that is alone on its bridge returns sooner.',
    },
  },
  {
    name: 'tcp-keepalive',
    source: 'client-go, transport/cache.go: KeepAlive; apiserver, pkg/server/secure_serving.go: defaultKeepAlivePeriod',
    length: '30 s in clients and etcd, and 3 min in the API server; then nine probes, 15 s apart',
    reasons: [GIVING_UP],
    check: {
      kind: 'unchecked',
      why: 'A keepalive ends a connection only after 165 s. Its model is compared with the kernel at shorter settings.',
    },
  },
  {
    name: 'tcp-retries',
    source: 'Linux, net/ipv4/tcp_timer.c: tcp_retries2',
    length: 'about 15 min',
    reasons: [GIVING_UP],
    check: {
      kind: 'unchecked',
      why: 'It takes a partition of a quarter of an hour, and pings end most connections before.',
    },
  },
  {
    name: 'tcp-dial-to-dead-machine',
    source: 'Linux, net/core/neighbour.c: neigh_timer_handler',
    length: '3 s, once the entry of the neighbour has expired',
    reasons: [SYN],
    check: {
      kind: 'differs',
      why: 'A simulated dial to a machine that is unplugged or without power waits for its timeout. On one subnet a real one soon fails with "no route to host".',
    },
  },
  {
    name: 'tcp-large-transfers',
    source: 'Linux, net/ipv4/tcp_cong.c: congestion control',
    length: 'it depends on the size and the loss',
    reasons: [RETRANSMISSION],
    check: {
      kind: 'differs',
      why: 'Each write counts as one packet, so under packet loss a large list or snapshot arrives sooner than on a real network.',
    },
  },
];
