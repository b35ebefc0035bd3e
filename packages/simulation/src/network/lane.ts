import { DelayLine, type TcpConnection, type TcpSide } from '@wherry/daemon';
import type { NetworkHost } from './host.ts';
import type { Route } from './route.ts';

/**
 * One direction of a connection. A message passes the client's faults that delay, travels over TCP, and waits while the
 * receiving process is paused. Messages arrive in order.
 */
export class Lane {
  /** Undefined while no server has accepted the connection. */
  receiver: NetworkHost | undefined;
  readonly #route: Route;
  readonly #tcp: TcpConnection;
  readonly #from: TcpSide;
  /** The messages that have passed the delays and are not yet received, the oldest first. */
  readonly #inFlight: (() => void)[] = [];
  /** How many of them wait for a paused process. */
  #arrived = 0;
  /** Made when the client first has a fault. */
  #delayLine: DelayLine | undefined;
  #isClosed = false;

  constructor(route: Route, tcp: TcpConnection, from: TcpSide) {
    this.#route = route;
    this.#tcp = tcp;
    this.#from = from;
  }

  /** Whether the receiving side has closed, or knows that the other side has. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get hasLiveReceiver(): boolean {
    return this.receiver !== undefined && !this.receiver.life.isDead;
  }

  /** @param receive runs in the receiving process, unless the lane is closed before */
  send(receive: () => void): void {
    // A receiver that has forgotten the connection must get a packet, to answer it with RST.
    if (this.#isClosed && !this.#tcp.isDisturbed) {
      return;
    }
    const { faults, address, clock, random } = this.#route;
    if (faults !== undefined) {
      const direction = this.#from === 'client' ? 'out' : 'in';
      this.#delayLine ??= new DelayLine({ registry: faults, peer: address, direction, clock, random });
    }
    if (this.#delayLine === undefined) {
      this.#transmit(receive);
    } else {
      this.#delayLine.pass(() => this.#transmit(receive));
    }
  }

  /** Runs `receive` in the receiving process after all that has arrived, and in the place of all that has not. */
  interrupt(receive: () => void): void {
    this.dropDelayed();
    this.#inFlight.splice(this.#arrived, Number.POSITIVE_INFINITY, receive);
    this.#arrive();
  }

  /** Nothing more is received, not even what is on its way. */
  close(): void {
    this.#isClosed = true;
    this.dropDelayed();
  }

  /** Drops the messages that a fault delays. */
  dropDelayed(): void {
    this.#delayLine?.close();
    this.#delayLine = undefined;
  }

  #transmit(receive: () => void): void {
    this.#inFlight.push(receive);
    this.#tcp.send(this.#from, this.#arrive);
  }

  readonly #arrive = (): void => {
    this.#arrived++;
    if (this.receiver === undefined) {
      this.#deliverOldest();
    } else {
      this.receiver.life.happen(this.#deliverOldest);
    }
  };

  /** An arrival is not tied to one message, so an arrival that a pause has held up cannot change their order. */
  readonly #deliverOldest = (): void => {
    const receive = this.#inFlight.shift();
    this.#arrived--;
    if (!this.#isClosed) {
      receive?.();
    }
  };
}
