import { TcpConnection, type TcpError, type TcpOptions, type TcpSide } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { Life } from '../time/life.ts';
import type { NetworkHost } from './host.ts';
import { Lane } from './lane.ts';
import { type Medium, Route } from './route.ts';

/** A TCP connection. Instead of bytes it carries functions, which run in the receiving process, in order. */
export interface Connection<Server> {
  toServer(receive: (server: Server) => void): void;
  toClient(receive: () => void): void;
  /** The other side learns it after what was sent before. Nothing more reaches the side that closes. */
  close(by: TcpSide): void;
  /**
   * The handshake of TCP has completed, which needs only the server's kernel: a paused server's does too. Set it right
   * after `connect`. It is not called if the connection is refused or closed before.
   */
  onConnected: () => void;
  /** The server closed or died, nothing listens at the address, or TCP has given up. */
  onClientReset: (code: 'ECONNREFUSED' | TcpError) => void;
  /** The client closed or died, or TCP has given up. */
  onServerReset: () => void;
}

export interface Listener {
  readonly host: NetworkHost;
  readonly server: unknown;
}

export interface Dialing {
  readonly client: NetworkHost;
  readonly address: string;
  readonly options: TcpOptions;
  /** Asked when the handshake completes. */
  readonly listeners: ReadonlyMap<string, Listener>;
}

/** A connection between two simulated processes: one lane in each direction. */
export class SimulatedConnection<Server> implements Connection<Server> {
  onClientReset: Connection<Server>['onClientReset'] = () => undefined;
  onServerReset: () => void = () => undefined;
  readonly #open: OpenConnections;
  readonly #route: Route;
  readonly #tcp: TcpConnection;
  readonly #toServer: Lane;
  readonly #toClient: Lane;
  #listener: Listener | undefined;
  #onConnected: (() => void) | undefined;

  constructor(medium: Medium, open: OpenConnections, { client, address, options, listeners }: Dialing) {
    this.#open = open;
    this.#route = new Route(medium, client, address, (side, code) => this.#fail(side, code));
    this.#tcp = new TcpConnection(this.#route, options);
    this.#toServer = new Lane(this.#route, this.#tcp, 'client');
    this.#toClient = new Lane(this.#route, this.#tcp, 'server');
    this.#toClient.receiver = client;
    open.add(client.life, this);
    this.#tcp.dial(() => this.#accept(listeners.get(address)));
  }

  /** Most clients do not ask, and then it costs no event. */
  set onConnected(listener: () => void) {
    this.#onConnected = listener;
    this.#tellConnected();
  }

  readonly toServer = (receive: (server: Server) => void): void => {
    if (this.#toClient.isClosed) {
      return;
    }
    this.#toServer.send(() => {
      if (this.#listener !== undefined) {
        receive(this.#listener.server as Server);
      }
    });
  };

  readonly toClient = (receive: () => void): void => {
    if (this.#toServer.isClosed) {
      return;
    }
    this.#toClient.send(receive);
  };

  close(by: TcpSide): void {
    if (by === 'server') {
      this.#closeSide(this.#toServer, this.#toClient, () => this.onClientReset('ECONNRESET'));
    } else if (this.#tcp.isDialing) {
      this.#toClient.close();
      this.#toServer.close();
      this.#forget();
    } else {
      this.#closeSide(this.#toClient, this.#toServer, () => this.onServerReset());
    }
  }

  /** See `TcpConnection.checkPath`. */
  checkPath(): void {
    this.#tcp.checkPath();
  }

  /** Closes the sides of a process that has died. A machine without power sends nothing, and RST once it has rebooted. */
  ended(life: Life): void {
    if (this.#route.client.life === life) {
      // The client's link faults end with its process, so the data that they have delayed must be dropped.
      this.#toServer.dropDelayed();
      this.#end('client', this.#tcp.isDisturbed || this.#route.isUnplugged('client'));
    }
    if (this.#listener?.host.life === life) {
      this.#end('server', this.#route.isUnplugged('server'));
    }
  }

  #end(side: TcpSide, isAborted: boolean): void {
    if (!isAborted || this.#tcp.isDialing) {
      this.close(side);
      return;
    }
    this.#tcp.abort(side);
    this.#incoming(side).close();
    this.#forgetIfClosed();
  }

  #incoming(side: TcpSide): Lane {
    return side === 'client' ? this.#toClient : this.#toServer;
  }

  #accept(listener: Listener | undefined): void {
    this.#listener = listener;
    if (listener === undefined) {
      // The refusal takes one round trip.
      this.#toServer.send(() =>
        this.#closeSide(this.#toServer, this.#toClient, () => this.onClientReset('ECONNREFUSED')),
      );
      return;
    }
    this.#toServer.receiver = listener.host;
    this.#open.add(listener.host.life, this);
    this.#tellConnected();
  }

  #tellConnected(): void {
    const onConnected = this.#onConnected;
    if (onConnected !== undefined && this.#listener !== undefined) {
      this.#route.client.life.setTimer(0, () => {
        if (!this.#toClient.isClosed) {
          onConnected();
        }
      });
    }
  }

  #fail(side: TcpSide, code: TcpError): void {
    const incoming = this.#incoming(side);
    incoming.interrupt(() => {
      incoming.close();
      this.#forgetIfClosed();
      if (side === 'client') {
        this.onClientReset(code);
      } else {
        this.onServerReset();
      }
    });
  }

  /** Closes the lane on which a side receives, and tells its peer with a last message on the other lane. */
  #closeSide(incoming: Lane, outgoing: Lane, notifyPeer: () => void): void {
    if (incoming.isClosed) {
      return;
    }
    incoming.close();
    outgoing.send(() => {
      outgoing.close();
      this.#forget();
      notifyPeer();
    });
    this.#forgetIfClosed();
  }

  #forgetIfClosed(): void {
    const receives = (lane: Lane): boolean => !lane.isClosed && lane.hasLiveReceiver;
    if (!receives(this.#toClient) && !receives(this.#toServer)) {
      this.#forget();
    }
  }

  #forget(): void {
    this.#tcp.stop();
    this.#open.delete(this.#route.client.life, this);
    if (this.#listener !== undefined) {
      this.#open.delete(this.#listener.host.life, this);
    }
  }
}

type Open = Pick<SimulatedConnection<unknown>, 'checkPath' | 'ended'>;

/** The open connections of each process. */
export class OpenConnections {
  readonly #connections = new Map<Life, Set<Open>>();

  add(life: Life, connection: Open): void {
    if (life.isDead) {
      return;
    }
    getOrInsert(this.#connections, life, () => new Set()).add(connection);
  }

  delete(life: Life, connection: Open): void {
    this.#connections.get(life)?.delete(connection);
  }

  /** @param life by default all */
  checkPaths(life?: Life): void {
    for (const connections of life === undefined ? this.#connections.values() : [this.#connections.get(life)]) {
      for (const connection of connections ?? []) {
        connection.checkPath();
      }
    }
  }

  ended(life: Life): void {
    for (const connection of [...(this.#connections.get(life) ?? [])]) {
      connection.ended(life);
    }
    this.#connections.delete(life);
  }
}
