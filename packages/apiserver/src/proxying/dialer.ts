import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import type { Clock, TlsClient } from '@wherry/daemon';
import type { Destination } from './outbound.ts';
import type { PodTunnels } from './pod-tunnel.ts';

/** Go's dial timeout. */
const CONNECT_MS_MAX = 30_000;

/** Opens connections, directly or through a pod's kubelet. They use TCP_NODELAY, since some carry keystrokes. */
export class Dialer {
  readonly #tunnels: PodTunnels | undefined;

  /** @param tunnels undefined when this server can reach pod IPs directly */
  constructor(tunnels: PodTunnels | undefined) {
    this.#tunnels = tunnels;
  }

  /** Emits `connect`. */
  plain(destination: Destination): Duplex {
    return this.#tunnel(destination) ?? connect({ host: destination.host, port: destination.port, noDelay: true });
  }

  /** Emits `secureConnect`. */
  secure(destination: Destination, tls: TlsClient): TLSSocket {
    const direct = { host: destination.host, port: destination.port, noDelay: true, ALPNProtocols: ['http/1.1'] };
    const tunnel = this.#tunnel(destination);
    if (tunnel === undefined) {
      return tls.connect(direct);
    }
    const secured = tls.connect({ ...direct, socket: tunnel });
    tunnel.once('error', (error) => secured.destroy(error));
    return secured;
  }

  #tunnel({ pod, port }: Destination): Duplex | undefined {
    return pod === undefined ? undefined : this.#tunnels?.open(pod, port);
  }
}

/**
 * A connection that fails unless it is established in time.
 * @param tls undefined for plain TCP
 */
export function connectInTime(
  destination: Destination,
  tls: TlsClient | undefined,
  dialer: Dialer,
  clock: Clock,
): Duplex {
  const socket = tls === undefined ? dialer.plain(destination) : dialer.secure(destination, tls);
  const timer = clock.setTimer(CONNECT_MS_MAX, () =>
    socket.destroy(new Error(`no connection in ${CONNECT_MS_MAX} ms`)),
  );
  socket.once(tls === undefined ? 'connect' : 'secureConnect', () => timer.cancel());
  socket.once('close', () => timer.cancel());
  return socket;
}
