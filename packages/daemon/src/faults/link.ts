// What a relayed connection passes through: the link faults of this process for one peer.
import type { Clock } from '../clock/clock.ts';
import type { Logger } from '../logging/logger.ts';
import { logWait } from '../logging/wait.ts';
import type { Random } from '../random/random.ts';
import type { TcpError, TcpOptions, TcpSide } from '../tcp/path.ts';
import { TcpConnection } from '../tcp/tcp-connection.ts';
import { DelayLine } from './delay-line.ts';
import { DelayQueue } from './delay-queue.ts';
import type { Direction } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';

export interface LinkParts {
  readonly registry: FaultRegistry;
  readonly peer: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

export interface Link {
  /** Calls back when the peer would have answered a SYN. */
  dial(onEstablished: () => void): void;
  /** Calls `run` when data in that direction would have arrived, in order. */
  pass(direction: Direction, run: () => void): void;
  close(): void;
}

export type LinkErrorListener = (side: TcpSide, code: TcpError) => void;

const directionFrom = (side: TcpSide): Direction => (side === 'client' ? 'out' : 'in');

export function tcpLink(parts: LinkParts, options: TcpOptions, onError: LinkErrorListener): Link {
  const { registry, peer, clock, logger } = parts;
  const lines = {
    in: new DelayLine({ ...parts, direction: 'in' }),
    out: new DelayLine({ ...parts, direction: 'out' }),
  };
  const tcp = new TcpConnection(
    {
      clock,
      isClear: () => !registry.isLossy(peer),
      loses: (from) => registry.loses(peer, directionFrom(from)),
      carry: (_, arrive) => queueMicrotask(arrive),
      onError,
      onWait: (wait) => logWait(logger, wait),
    },
    options,
  );
  const unsubscribe = registry.onChange(() => tcp.checkPath());
  return {
    dial: (onEstablished) => tcp.dial(onEstablished),
    pass: (direction, run) => lines[direction].pass(() => tcp.send(direction === 'out' ? 'client' : 'server', run)),
    close() {
      unsubscribe();
      lines.in.close();
      lines.out.close();
      tcp.stop();
    },
  };
}

export function unixLink({ registry, peer, clock, random }: LinkParts): Link {
  const queue = (direction: Direction) => new DelayQueue(registry, peer, direction, clock, random);
  const queues = { in: queue('in'), out: queue('out') };
  return {
    dial: (onEstablished) => onEstablished(),
    pass: (direction, run) => queues[direction].pass(0, run),
    close() {
      queues.in.close();
      queues.out.close();
    },
  };
}
