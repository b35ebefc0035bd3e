// What upstream's programs set on their sockets.

import type { Keepalive, TcpOptions } from './path.ts';
import { KEEPALIVE, RETRANSMISSION_BETWEEN_MEMBERS, USER_TIMEOUT } from './waits.ts';

/** Go's package net sets only the idle time from a keepalive period. The rest are its defaults. */
const goKeepalive = (idleMs: number): Keepalive => ({ idleMs, intervalMs: 15_000, probes: 9 });

const ETCD_KEEPALIVE = goKeepalive(30_000);
const PEER_WAITS = { retransmission: RETRANSMISSION_BETWEEN_MEMBERS, userTimeout: KEEPALIVE };

export const goSockets = {
  /** client-go's transport/cache.go, and the API server's secure_serving.go. */
  api: { client: { keepalive: goKeepalive(30_000) }, server: { keepalive: goKeepalive(180_000) } },
  /** gRPC takes TCP_USER_TIMEOUT from `keepaliveTimeout` of storagebackend/factory/etcd3.go. */
  storeClient: { client: { userTimeoutMs: USER_TIMEOUT.ms }, server: { keepalive: ETCD_KEEPALIVE } },
  /**
   * In etcd the member that reads has dialed, and it dials again when its keepalive fails. In Wherry the member that
   * writes has, so it gives up after the same time.
   */
  storePeer: {
    client: {
      userTimeoutMs: ETCD_KEEPALIVE.idleMs + ETCD_KEEPALIVE.probes * ETCD_KEEPALIVE.intervalMs,
      waits: PEER_WAITS,
    },
    server: { keepalive: ETCD_KEEPALIVE, waits: PEER_WAITS },
  },
} as const satisfies Record<string, TcpOptions>;
