import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import type { Timer } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';
import { endpointKey } from '../../plan/endpoints.ts';
import { validEndpoints } from '../../plan/flows.ts';
import type { Listener, ListenerOptions } from './listener.ts';

/** A session ends after this long without traffic. This is conntrack's timeout for UDP flows with replies. */
const IDLE_MS = 120_000;
const SWEEP_MS = 10_000;
/** Datagrams queued while a new session's socket connects. Connecting sends no packet, so it is brief. */
const WAITING_MAX = 64;

interface Session {
  readonly endpoint: string;
  readonly socket: Socket;
  readonly unregister: () => void;
  /** Datagrams that arrived before the socket was connected; undefined afterwards. */
  waiting: Buffer[] | undefined;
  lastMs: number;
}

/** Relays datagrams. Each client gets its own socket to the endpoint, so that replies can be routed back. */
export class UdpListener implements Listener {
  readonly #options: ListenerOptions;
  readonly #socket: Socket;
  readonly #sessions = new Map<string, Session>();
  #sweeper: Timer | undefined;

  constructor(options: ListenerOptions) {
    this.#options = options;
    this.#socket = socketFor(options.address);
    this.#socket.on('message', (data, client) => this.#forward(data, client));
  }

  async open(): Promise<void> {
    const { address, port } = this.#options;
    const bound = once(this.#socket, 'listening');
    this.#socket.bind({ address, port });
    await bound;
    this.#socket.on('error', () => undefined);
    this.#sweep();
  }

  /** Ends the sessions of removed endpoints. Those clients get a new endpoint with their next datagram. */
  refresh(): void {
    const { rule } = this.#options.chooser;
    const valid = validEndpoints(rule, ['internal', 'external', 'shortcut']);
    for (const [client, session] of this.#sessions) {
      if (!valid.has(session.endpoint)) {
        this.#end(client, session);
      }
    }
  }

  close(): void {
    this.#sweeper?.cancel();
    for (const [client, session] of this.#sessions) {
      this.#end(client, session);
    }
    this.#socket.close();
  }

  #forward(data: Buffer, client: RemoteInfo): void {
    const key = `${client.address}:${client.port}`;
    const session = this.#sessions.get(key) ?? this.#begin(key, client);
    if (session === undefined) {
      return;
    }
    session.lastMs = this.#options.clock.monotonicMs();
    if (session.waiting === undefined) {
      send(session.socket, data);
    } else if (session.waiting.length < WAITING_MAX) {
      session.waiting.push(data);
    }
  }

  #begin(key: string, client: RemoteInfo): Session | undefined {
    const { chooser, kind, clock, load, admits } = this.#options;
    if (!admits(client.address)) {
      return undefined;
    }
    const endpoint = chooser.candidates(kind, client.address)[0];
    if (endpoint === undefined || load.full) {
      return undefined;
    }
    chooser.chosen(client.address, endpoint);
    const socket = socketFor(endpoint.ip);
    const session: Session = {
      endpoint: endpointKey(endpoint),
      socket,
      unregister: load.add(() => this.#end(key, session)),
      waiting: [],
      lastMs: clock.monotonicMs(),
    };
    socket.on('message', (data) => {
      session.lastMs = clock.monotonicMs();
      this.#socket.send(data, client.port, client.address, () => undefined);
    });
    // The endpoint's port is closed. Ending the session lets the next datagram choose another endpoint.
    socket.on('error', () => this.#end(key, session));
    socket.connect(endpoint.port, endpoint.ip, () => {
      const waiting = session.waiting ?? [];
      session.waiting = undefined;
      for (const data of waiting) {
        send(socket, data);
      }
    });
    this.#sessions.set(key, session);
    return session;
  }

  #end(key: string, session: Session): void {
    if (this.#sessions.get(key) !== session) {
      return;
    }
    this.#sessions.delete(key);
    session.unregister();
    session.socket.close();
  }

  #sweep(): void {
    const { clock } = this.#options;
    for (const [key, session] of this.#sessions) {
      if (clock.monotonicMs() - session.lastMs > IDLE_MS) {
        this.#end(key, session);
      }
    }
    this.#sweeper = clock.setTimer(SWEEP_MS, () => this.#sweep());
  }
}

function socketFor(address: string): Socket {
  return familyOf(address) === 'IPv4' ? createSocket('udp4') : createSocket({ type: 'udp6', ipv6Only: true });
}

/** Ignores send errors, since UDP does not guarantee delivery. */
function send(socket: Socket, data: Buffer): void {
  socket.send(data, () => undefined);
}
