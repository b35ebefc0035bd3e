import type { Clock } from '../clock/clock.ts';
import type { Random } from '../random/random.ts';
import { TcpConnection } from '../tcp/tcp-connection.ts';
import { DelayLine } from './delay-line.ts';
import type { Direction } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';

/**
 * One direction of a link that never breaks, such as the Unix socket of a container engine. A cut is a peer that hangs,
 * so data goes on as soon as it ends. Lost packets cost what they cost on TCP. Events keep their order.
 */
export class DelayQueue {
  readonly #line: DelayLine;
  readonly #tcp: TcpConnection;
  readonly #isLossy: () => boolean;
  /** Events that have passed the line, and wait for TCP. */
  #travelling = 0;
  /** Total size of the queued data. */
  sizeBytes = 0;

  constructor(registry: FaultRegistry, peer: string, direction: Direction, clock: Clock, random: Random) {
    this.#line = new DelayLine({ registry, peer, direction, clock, random, obeysCuts: true });
    this.#isLossy = () => registry.on(peer, direction).some(({ effect }) => effect === 'drop');
    this.#tcp = new TcpConnection(
      {
        clock,
        isClear: () => !this.#isLossy(),
        loses: (from) => from === 'client' && registry.loses(peer, direction),
        carry: (_, arrive) => queueMicrotask(arrive),
        // Neither can happen to a sender without a timeout, and nobody logs its waits.
        onError: () => undefined,
        onWait: () => undefined,
      },
      { client: { userTimeoutMs: Number.POSITIVE_INFINITY }, server: {} },
    );
  }

  pass(sizeBytes: number, run: () => void): void {
    const arrive = (): void => {
      this.#travelling--;
      this.sizeBytes -= sizeBytes;
      run();
    };
    this.sizeBytes += sizeBytes;
    this.#line.pass(() => {
      this.#travelling++;
      if (this.#travelling > 1 || this.#isLossy()) {
        this.#tcp.send('client', arrive);
      } else {
        arrive();
      }
    });
  }

  close(): void {
    this.#line.close();
    this.#tcp.stop();
  }
}
