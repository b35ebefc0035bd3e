import type { UpstreamWait } from './upstream-wait.ts';

const RETRANSMISSION = 'TCP waited to retransmit a lost packet';
const SYN = 'TCP waited to repeat the SYN of a new connection';

/** The waits of the kernel under upstream's programs. tests/oracles/tcp compares their model with real sockets. */
export const tcpWaits: readonly UpstreamWait[] = [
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
