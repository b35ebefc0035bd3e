import { getOrInsert } from '@wherry/formats';
import type { Life } from '../time/life.ts';
import { type Ends, Lane, type Medium } from './lane.ts';

/** A TCP connection. Instead of bytes it carries functions, which run in the receiving process, in order. */
export interface Connection<Server> {
  toServer(receive: (server: Server) => void): void;
  toClient(receive: () => void): void;
  /** The other side learns it after what was sent before. Nothing more reaches the side that closes. */
  close(by: 'client' | 'server'): void;
  /**
   * The handshake of TCP has completed, which needs only the server's kernel: a paused server's does too. Set it right
   * after `connect`. It is not called if the connection is refused or closed before.
   */
  onConnected: () => void;
  /** The server closed or died, or nothing listens at the address. */
  onClientReset: (code: 'ECONNREFUSED' | 'ECONNRESET') => void;
  /** The client closed or died. */
  onServerReset: () => void;
}

/**
 * Connections have no handshake here. If a client gives up after this long and nothing has arrived, a real handshake
 * would not have completed, so what it sent is dropped.
 */
const HANDSHAKE_MS = 1_000;

/** A connection between two simulated processes: one lane in each direction. */
export class SimulatedConnection<Server> implements Connection<Server> {
  onClientReset: Connection<Server>['onClientReset'] = () => undefined;
  onServerReset: () => void = () => undefined;
  readonly #medium: Medium;
  readonly #open: OpenConnections;
  readonly #ends: Ends;
  readonly #server: Server;
  readonly #toServer: Lane;
  readonly #toClient: Lane;
  readonly #openedMs: number;

  /** @param server what listens at the address; not used if `ends` has no server */
  constructor(medium: Medium, open: OpenConnections, ends: Ends, server: Server) {
    this.#medium = medium;
    this.#open = open;
    this.#ends = ends;
    this.#server = server;
    this.#toServer = new Lane(medium, ends, 'out');
    this.#toClient = new Lane(medium, ends, 'in');
    this.#openedMs = medium.timeline.nowMs;
    open.add(ends.client.life, this.#closeClient);
    // If nothing listens, the refusal takes one round trip.
    if (ends.server === undefined) this.#toServer.send(this.#closeServer);
    else open.add(ends.server.life, this.#closeServer);
  }

  set onConnected(listener: () => void) {
    const { client, server, serverAddress, serverMachine } = this.#ends;
    const attempt = (): void => {
      if (this.#toClient.isClosed || server === undefined) {
        return;
      }
      if (this.#medium.isBlocked(client.machine, serverMachine) || client.linkFaults?.isCut(serverAddress)) {
        client.life.setTimer(HANDSHAKE_MS, attempt);
      } else {
        listener();
      }
    };
    client.life.setTimer(0, attempt);
  }

  readonly toServer = (receive: (server: Server) => void): void => {
    if (this.#toClient.isClosed || this.#ends.server === undefined) return;
    this.#toServer.send(() => receive(this.#server));
  };

  readonly toClient = (receive: () => void): void => {
    if (this.#toServer.isClosed) return;
    this.#toClient.send(receive);
  };

  close(by: 'client' | 'server'): void {
    if (by === 'client') this.#closeClient();
    else this.#closeServer();
  }

  readonly #closeClient = (): void => {
    // The delay queues are in the client's process, and die with it.
    if (this.#ends.client.life.isDead) this.#toServer.dropDelayed();
    const isHandshakeOverdue = this.#medium.timeline.nowMs > this.#openedMs + HANDSHAKE_MS;
    if (isHandshakeOverdue && !this.#toServer.hasDelivered) this.#toServer.close();
    this.#closeSide(this.#toClient, this.#toServer, () => this.onServerReset());
  };

  readonly #closeServer = (): void => {
    const code = this.#ends.server === undefined ? 'ECONNREFUSED' : 'ECONNRESET';
    this.#closeSide(this.#toServer, this.#toClient, () => this.onClientReset(code));
  };

  /** Closes the lane on which a side receives, and tells its peer with a last message on the other lane. */
  #closeSide(incoming: Lane, outgoing: Lane, notifyPeer: () => void): void {
    if (incoming.isClosed) return;
    incoming.close();
    outgoing.send(() => {
      outgoing.close();
      this.#forget();
      notifyPeer();
    });
    // In these cases the last message never arrives.
    if (outgoing.isClosed || !outgoing.hasLiveReceiver) this.#forget();
  }

  #forget(): void {
    const { client, server } = this.#ends;
    this.#open.delete(client.life, this.#closeClient);
    if (server !== undefined) this.#open.delete(server.life, this.#closeServer);
  }
}

/** For each process, the functions that close its side of its open connections. */
export class OpenConnections {
  readonly #closers = new Map<Life, Set<() => void>>();

  add(life: Life, close: () => void): void {
    if (life.isDead) return;
    getOrInsert(this.#closers, life, () => new Set()).add(close);
  }

  delete(life: Life, close: () => void): void {
    this.#closers.get(life)?.delete(close);
  }

  closeAll(life: Life): void {
    const closers = [...(this.#closers.get(life) ?? [])];
    for (const close of closers) close();
    this.#closers.delete(life);
  }
}
