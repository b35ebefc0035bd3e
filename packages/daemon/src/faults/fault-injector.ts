import type { Socket } from 'node:net';
import type { Clock } from '../clock/clock.ts';
import { shortSocketPath } from '../ops/socket-path.ts';
import type { Random } from '../random/random.ts';
import { DelayQueue } from './delay-queue.ts';
import type { Direction } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';
import { relay, type Target } from './relay.ts';

/** A daemon's fault hooks. They exist only with `--enable-fault-injection`; see `Host.faults`. */
export interface FaultInjector {
  readonly registry: FaultRegistry;
  /** Connects to `target` through a relay that applies link faults. Pass the result to `tls.connect` as `socket`. */
  connect(target: Target): Socket;
}

/** @param socketPrefix each peer's relay listens on the Unix socket `<socketPrefix>.<n>` */
export function createFaultInjector(
  registry: FaultRegistry,
  socketPrefix: string,
  clock: Clock,
  random: Random,
): FaultInjector {
  const relays = new Map<string, () => Socket>();
  return {
    registry,
    connect(target) {
      const peer = 'path' in target ? target.path : `${target.host}:${target.port}`;
      let connect = relays.get(peer);
      if (connect === undefined) {
        // A relay lasts as long as the process.
        const { path } = shortSocketPath(`${socketPrefix}.${relays.size}`);
        const queue = (direction: Direction) => new DelayQueue(registry, peer, direction, clock, random);
        connect = relay(path, target, () => ({ in: queue('in'), out: queue('out') }));
        relays.set(peer, connect);
      }
      return connect();
    },
  };
}
