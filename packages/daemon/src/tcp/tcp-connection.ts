// A model of a TCP connection on Linux, for the link faults of real processes and for the simulation. It has what decides
// seconds: retransmissions and their timeouts, repeated SYNs, keepalives and giving up. A write is one packet, however
// large. tests/oracles/tcp compares it with the kernel.
import { Endpoint, type Message } from './endpoint.ts';
import { Handshake } from './handshake.ts';
import type { TcpOptions, TcpPath, TcpSide } from './path.ts';

/** Both ends of a connection. While its path is clear, it has no state and no timer, and a message costs one `carry`. */
export class TcpConnection {
  readonly #path: TcpPath;
  readonly #options: TcpOptions;
  #ends: Readonly<Record<TcpSide, Endpoint>> | undefined;
  #dialing: { readonly handshake: Handshake; readonly written: (() => void)[] } | undefined;
  #usedMs: number;
  #isStopped = false;

  constructor(path: TcpPath, options: TcpOptions) {
    this.#path = path;
    this.#options = options;
    this.#usedMs = path.clock.monotonicMs();
  }

  get isDialing(): boolean {
    return this.#dialing !== undefined;
  }

  /** Whether messages may be waiting for a retransmission. */
  get isDisturbed(): boolean {
    return this.#ends !== undefined;
  }

  /** On a clear path the handshake takes no time, and `onEstablished` is called at once. */
  dial(onEstablished: () => void): void {
    if (this.#path.isClear()) {
      onEstablished();
      return;
    }
    const written: (() => void)[] = [];
    const handshake = new Handshake(this.#path, (result) => {
      this.#dialing = undefined;
      if (typeof result === 'string') {
        this.stop();
        this.#path.onError('client', result);
        return;
      }
      this.#usedMs = this.#path.clock.monotonicMs();
      this.#endpoint('client').establish(result);
      this.#endpoint('client').write(written.map((deliver) => this.#message(deliver)));
      onEstablished();
    });
    this.#dialing = { handshake, written };
  }

  /** @param deliver called when the message has reached the other side, after all earlier ones */
  send(from: TcpSide, deliver: () => void): void {
    if (this.#isStopped) {
      return;
    }
    if (this.#dialing !== undefined) {
      this.#dialing.written.push(deliver);
      return;
    }
    const isSettled = this.#ends === undefined || (this.#ends.client.isSettled && this.#ends.server.isSettled);
    if (isSettled && this.#path.isClear()) {
      this.#dropEnds();
      this.#usedMs = this.#path.clock.monotonicMs();
      this.#path.carry(from, deliver);
    } else {
      this.#endpoint(from).write([this.#message(deliver)]);
    }
  }

  /** Call it when the path may have ceased to be clear, so that the keepalives of an idle connection notice. */
  checkPath(): void {
    if (!this.#isStopped && !this.isDialing && !this.#path.isClear()) {
      this.#endpoint('client');
    }
  }

  /**
   * Makes `side` forget the connection and its unsent data. If its RST is lost, the peer's next packet gets another.
   */
  abort(side: TcpSide): void {
    if (this.isDialing) {
      this.stop();
    } else if (!this.#isStopped) {
      this.#endpoint(side).abort();
    }
  }

  /** Ends all timers. Call it when nobody is left to receive anything. */
  stop(): void {
    this.#isStopped = true;
    this.#dialing?.handshake.cancel();
    this.#dialing = undefined;
    this.#dropEnds();
  }

  #message(deliver: () => void): Message {
    return { writtenMs: this.#path.clock.monotonicMs(), deliver };
  }

  #endpoint(side: TcpSide): Endpoint {
    if (this.#ends === undefined) {
      const idleMs = this.#path.clock.monotonicMs() - this.#usedMs;
      const client = new Endpoint(this.#path, 'client', this.#options.client, idleMs);
      const server = new Endpoint(this.#path, 'server', this.#options.server, idleMs);
      client.peer = server;
      server.peer = client;
      this.#ends = { client, server };
    }
    return this.#ends[side];
  }

  #dropEnds(): void {
    this.#ends?.client.stop();
    this.#ends?.server.stop();
    this.#ends = undefined;
  }
}
