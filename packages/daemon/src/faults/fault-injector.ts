import type { Socket } from 'node:net';
import { shortSocketPath } from '../ops/socket-path.ts';
import { goSockets } from '../tcp/go-sockets.ts';
import type { TcpOptions } from '../tcp/path.ts';
import type { FaultRegistry } from './fault-registry.ts';
import { type LinkParts, tcpLink, unixLink } from './link.ts';
import { relay, type Target } from './relay.ts';

/** A daemon's fault hooks. They exist only with `--enable-fault-injection`; see `Host.faults`. */
export interface FaultInjector {
  readonly registry: FaultRegistry;
  /**
   * Connects to `target` through a relay that applies link faults. Pass the result to `tls.connect` as `socket`.
   * @param options when the connection gives up under a fault; by default as one to the API server
   */
  connect(target: Target, options?: TcpOptions): Socket;
}

/** @param socketPrefix each peer's relay listens on the Unix socket `<socketPrefix>.<n>` */
export function createFaultInjector(socketPrefix: string, parts: Omit<LinkParts, 'peer'>): FaultInjector {
  const relays = new Map<string, ReturnType<typeof relay>>();
  return {
    registry: parts.registry,
    connect(target, options = goSockets.api) {
      const peer = 'path' in target ? target.path : `${target.host}:${target.port}`;
      let connect = relays.get(peer);
      if (connect === undefined) {
        // A relay lasts as long as the process.
        connect = relay(shortSocketPath(`${socketPrefix}.${relays.size}`).path, target);
        relays.set(peer, connect);
      }
      return connect((onError) =>
        'path' in target ? unixLink({ ...parts, peer }) : tcpLink({ ...parts, peer }, options, onError),
      );
    },
  };
}
